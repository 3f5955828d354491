import { expect, it } from 'vitest'
import { entriesOf } from '../../main/api/machinery/settings/settings.ts'
import { settingsTable } from '../../main/api/machinery/settings/table.ts'

const introduction = `<!-- Generated from main/api/machinery/settings/table.ts: npx vitest run -u settings-docs -->

# Simulated settings

Before you [change a component](component-configuration.md), find the setting under its name below.

Any flag, configuration field or pod security field that this page does not list logs \`Setting is not simulated\`. The
window lists component warnings above the current view, and a pod's in its inspector. The kubelet logs those of pods.

- **Simulated** settings take effect with any value.
- **Fixed** settings are accepted with the values shown, which are mostly kubeadm's. Other values give the warning.
- **Required files** must be readable [through the component's mounts](component-configuration.md) if the flag is set.

\`*\` matches any text, \`<lab>\` follows the node's pod CIDR, and \`forward/policy\` is a property of a CoreDNS plugin.
`

function paragraph(title: string, list: string | undefined): string[] {
  const entries = entriesOf(list).map((entry) => `\`${entry}\``)
  return entries.length === 0 ? [] : [`**${title}:** ${entries.join(', ')}`.replace(/(.{1,120})(?: |$)/g, '$1\n')]
}

it('docs/settings.md matches the settings table', async () => {
  const sections = Object.entries(settingsTable).flatMap(([name, { simulated, fixed, files }]) => [
    `## ${name === 'pod' ? 'Pod security fields' : name}\n`,
    ...paragraph('Simulated', simulated),
    ...paragraph('Fixed', fixed),
    ...paragraph('Required files', files),
  ])
  await expect([introduction, ...sections].join('\n')).toMatchFileSnapshot('../../docs/settings.md')
})
