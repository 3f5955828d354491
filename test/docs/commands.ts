import { serveUsage } from '../../main/lab/flags.ts'
import type { Subcommand } from '../../main/lab/subcommands.ts'
import { usage as addon } from '../../main/server/addon-command.ts'
import { usage as connect } from '../../main/server/connect.ts'
import { usage as lab } from '../../main/server/lab-command.ts'
import { usage as lesson } from '../../main/server/lesson-command.ts'
import { usage as mcp } from '../../main/server/mcp/command.ts'
import { usage as problems } from '../../main/server/problems-command.ts'
import { usage as rehearse } from '../../main/server/rehearse/flags.ts'
import { replayUsage } from '../../main/server/serve.ts'
import { usage as story } from '../../main/server/story-command.ts'
import { usage as overview } from '../../main/server/usage.ts'

type WithoutOwnHelp = 'help' | 'version' | 'kubectl' | 'etcdctl' | 'systemctl' | 'journalctl' | 'crictl' | 'ssh'

/** Each command's help text, and what the manual adds to it. */
const commands: Record<Exclude<Subcommand, WithoutOwnHelp>, readonly [help: string, more: string]> = {
  serve: [
    serveUsage,
    `Flags that describe a cluster, such as \`--spec\` and \`--nodes\`, apply to a new lab, and are refused if they contradict a stored lab. See
[labs](labs.md), [spec fields](spec-fields.md) and [downloads](downloads.md).`,
  ],
  lab: [lab, 'See [labs](labs.md) and [saved data](saved-data.md).'],
  addon: [addon, 'See [add-ons](addons.md), and [their names](catalogue.md#add-ons).'],
  connect: [connect, 'See [real clusters](real-clusters.md).'],
  problems: [problems, ''],
  story: [story, ''],
  rehearse: [
    rehearse,
    `In the file for \`--assumptions\`, the five assumptions are the fields \`startupSeconds\`, \`requestSeconds\`, \`sigterm\`,
\`shutdownSeconds\` and \`propagationSeconds\`. See [Rehearse](rehearse.md).`,
  ],
  replay: [replayUsage, ''],
  lesson: [lesson, 'See [lessons](lessons.md) and [writing lessons](writing-lessons.md).'],
  mcp: [mcp, 'See [your AI assistant](assistant.md).'],
}

/** Makes a help text's first paragraph prose, and keeps the columns of the rest in a block. */
function helpText(help: string): string {
  const [summary, ...rest] = help.trim().split('\n\n')
  return `${summary}\n\n\`\`\`text\n${rest.join('\n\n')}\n\`\`\``
}

const sections = Object.entries(commands).map(([name, [help, more]]) =>
  `## orrery ${name}\n\n${helpText(help)}\n\n${more}`.trim(),
)

export const page = (): string => `
# The orrery command and its flags

This page lists the subcommands of \`orrery\` and their flags, as \`--help\` prints them. Use them to start and manage labs
from your own terminal or a script. [Install the command](installers.md) first.

\`\`\`text
${overview.slice(overview.indexOf('Usage:')).trim()}
\`\`\`

If you give it an invalid flag or request, \`orrery\` exits with code 2. The subcommands \`ssh\`, \`systemctl\`, \`journalctl\`
and \`crictl\` reach the nodes of the running lab that \`ORRERY_LAB\` names (default \`standard\`).

${sections.join('\n\n')}
`
