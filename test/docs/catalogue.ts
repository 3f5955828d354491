import { catalogue } from '../../main/addons/table.ts'
import { imageCatalogue } from '../../main/cluster/spec/image-catalogue.ts'
import type { RepositoryDeclaration } from '../../main/node/runtime/images/declaration.ts'
import { code, codeList, table } from './markdown.ts'

/** What the manual adds to an add-on's summary. */
const notes: Readonly<Record<string, string>> = {
  ingress: 'The IngressClass is `nginx`.',
  'load-balancer': 'Its pool is 172.30.255.1 to 172.30.255.254. A cloud lab has its own load balancers instead.',
}

const addons = [...catalogue].map(([name, { title, summary }]) => [
  code(name),
  title,
  `${summary} ${notes[name] ?? ''}`.trim(),
])

const { repositories, placeholders = new Map<string, RepositoryDeclaration>() } = imageCatalogue

const versions = new Map(
  repositories.flatMap(({ simulates }) =>
    simulates ? [[`${simulates.name} ${simulates.version}`, [simulates.name, simulates.version, simulates.since]]] : [],
  ),
)

/** Lists images in one row for each registry, without the prefixes that a pod's spec can leave out. */
function imageTable(images: readonly RepositoryDeclaration[]): string {
  const byRegistry = new Map<string, string[]>()
  for (const { name } of images) {
    const [registry, ...path] = name.replace(/^docker\.io\/library\//, 'docker.io/').split('/') as [string, ...string[]]
    byRegistry.set(registry, [...(byRegistry.get(registry) ?? []), path.join('/')])
  }
  const rows = [...byRegistry.keys()]
    .sort()
    .map((registry) => [code(registry), codeList(byRegistry.get(registry)!.sort())])
  return table(['Registry', 'Images'], rows)
}

const running = repositories.filter(({ placeholder }) => !placeholder)
const declared = new Set(repositories.map(({ name }) => name))

export const page = (): string => `
# Built-in add-ons and images

This page lists the add-ons and container images that are built into Orrery. None of them needs a download.

## Add-ons

Enable an [add-on](addons.md) in **Settings**, or with \`orrery addon enable LAB NAME\`.

${table(['Name', 'In Settings', 'What it does'], addons)}

## Images

These [images](images.md) run simulated programs. In a pod, write the registry and a slash before the image's name. You
can leave out \`docker.io/\`.

${imageTable(running.filter(({ source }) => !source))}

## Demo applications

These sample applications and load generators run as simplified versions.

${imageTable(running.filter(({ source }) => source))}

## Placeholder images

Orrery knows these images, but does not simulate their own programs. A [placeholder](images.md#placeholders) runs instead.

${imageTable([
  ...repositories.filter(({ placeholder }) => placeholder),
  ...[...placeholders.values()].filter(({ name }) => !declared.has(name)),
])}

## Simulated versions

Every tag of an image runs the same simulation. A tag from before the oldest release in this table still starts, but its
container logs a note, because the real program behaves differently. An add-on's manifest from before that release may
also lack a permission or an object that the simulation needs.

${table(
  ['Program', 'Behaves as', 'Oldest release'],
  [...versions.values()].sort(([a], [b]) => a!.localeCompare(b!, 'en')),
)}
`
