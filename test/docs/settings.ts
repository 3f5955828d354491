import { entriesOf } from '../../main/api/machinery/settings/settings.ts'
import { settingsTable } from '../../main/api/machinery/settings/table.ts'

const introduction = `# Simulated settings

This page lists the flags and configuration fields that Orrery simulates. Look a setting up here before you
[change a component](component-configuration.md).

If you use a setting that is not listed, the component logs the warning \`Setting is not simulated\`, and the window shows
that warning above the current view. For a pod's security field, the kubelet logs the warning, and the pod's inspector
shows it.

Each component has up to three lists:

- **Simulated** settings take effect with any value.
- **Fixed** settings are accepted only with the values shown, which are mostly kubeadm's. Other values give the warning.
- **Required files** are flags that name a file. If you set one, the component must be able to
  [read that file](component-configuration.md#files-and-certificates).

In the lists, \`*\` stands for any text, and \`<lab>\` for a value that matches the node's pod CIDR. A name such as
\`forward/policy\` means the property \`policy\` of the CoreDNS plugin \`forward\`.
`

function paragraph(title: string, list: string | undefined): string[] {
  const entries = entriesOf(list).map((entry) => `\`${entry}\``)
  return entries.length === 0 ? [] : [`**${title}:** ${entries.join(', ')}`.replace(/(.{1,120})(?: |$)/g, '$1\n')]
}

export function page(): string {
  const sections = Object.entries(settingsTable).flatMap(([name, { simulated, fixed, files }]) => [
    `## ${name === 'pod' ? 'Pod security fields' : name}\n`,
    ...paragraph('Simulated', simulated),
    ...paragraph('Fixed', fixed),
    ...paragraph('Required files', files),
  ])
  return [introduction, ...sections].join('\n')
}
