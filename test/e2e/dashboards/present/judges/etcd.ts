import type { ClusterReader } from '../dashboard-window.ts'
import type { Claim, Judge, Judged } from '../judge.ts'
import { declaredKinds } from '../../../../../main/api/kinds/registry.ts'

/** The folders that do not have their resource's name. */
const renamed = {
  minions: 'nodes',
  'services/specs': 'services',
  'services/endpoints': 'endpoints',
  ingress: 'ingresses',
  controllers: 'replicationcontrollers',
}

/** Lists the objects that belong under a prefix such as `/registry/pods/default/`. */
function objectsIn(prefix: string, cluster: ClusterReader): ReturnType<ClusterReader['list']> {
  const [, folder, namespace] = /^\/registry\/(services\/\w+|[^/]+)\/(?:([^/]+)\/)?$/.exec(prefix)!
  const plural = renamed[folder!] ?? folder
  const { group, version } = declaredKinds.find((kind) => kind.plural === plural)!
  const base = group ? `/apis/${group}/${version}` : `/api/${version}`
  return cluster.list(`${base}${namespace ? `/namespaces/${namespace}` : ''}/${plural}`)
}

export const judge: Judge = async (judged) => {
  const { figure, state } = judged
  // The keys of a command, and their versions, are drawn as past.
  if (state === 'work') return []
  const kinds = await kindClaims(judged)
  await figure.getByRole('button', { name: 'Keys and values' }).click()
  try {
    await figure.locator('.folder').first().waitFor()
    return [...kinds, ...(await keyClaims(judged))]
  } finally {
    await figure.getByRole('button', { name: 'Last minute' }).click()
  }
}

async function kindClaims({ figure, cluster }: Judged): Promise<Claim[]> {
  const table = figure.getByRole('table', { name: 'Keys by kind' })
  await table.waitFor()
  const lines = await table
    .locator('[data-anchor]')
    .evaluateAll((all) => all.map((line) => [line.dataset.anchor.slice(5), line.querySelector('.keys').textContent]))
  // The API does not serve the others, and Events come too fast to be read twice.
  const served = lines.filter(
    ([kind]) => kind !== 'events' && declaredKinds.some(({ storagePrefix }) => storagePrefix === kind),
  )
  return Promise.all(
    served.map(async ([kind, keys]) => {
      const { group, version, plural } = declaredKinds.find(({ storagePrefix }) => storagePrefix === kind)!
      const objects = await cluster.list(`${group ? `/apis/${group}` : '/api'}/${version}/${plural}`)
      return { about: `the keys of ${kind}`, drawn: Number(keys.replace(/\D/g, '')), actual: objects.length }
    }),
  )
}

async function keyClaims({ figure, cluster }: Judged): Promise<Claim[]> {
  const claims: Claim[] = []
  const sentence = await figure.locator('.sentence').innerText()
  const folders = await figure.locator('.folder').evaluateAll((all) =>
    all.map((folder) => ({
      prefix: folder.querySelector('.prefix')!.textContent,
      count: parseInt(folder.querySelector('.count')!.textContent),
      names: [...folder.querySelectorAll('button')].map(({ textContent }) => textContent.trim()),
      opened: folder.querySelector('[aria-pressed=true]')?.textContent.trim(),
    })),
  )
  for (const { prefix, count, names, opened } of folders) {
    const objects = await objectsIn(prefix, cluster)
    const named = (name: string) => objects.find(({ metadata }) => metadata.name === name)
    claims.push(
      { about: `the count of ${prefix}`, drawn: count, actual: objects.length },
      { about: `the names in ${prefix}`, drawn: names, actual: names.filter(named) },
    )
    if (!opened) continue
    const object = named(opened)
    const { resourceVersion } = object?.metadata ?? {}
    const version = await figure.locator('.version[aria-pressed=true]').innerText()
    claims.push(
      {
        about: 'the sentence',
        drawn: /(\S+) at revision (\d+)/.exec(sentence)?.slice(1),
        actual: [opened, resourceVersion],
      },
      { about: 'the opened version', drawn: /revision (\d+)/.exec(version)?.[1], actual: resourceVersion },
    )
    const lines = await figure
      .locator('.lines p')
      .evaluateAll((all) => all.map((line) => `${line.style.paddingLeft} ${line.textContent.trim()}`))
    claims.push(...fieldClaims(lines, object))
  }
  const members = await cluster.list('/api/v1/namespaces/kube-system/pods?labelSelector=component%3Detcd')
  const quorum = await figure.locator('[data-part=quorum] p').innerText()
  const voters = quorum.includes('only voting member') ? 1 : Number(/of (\d+) members/.exec(quorum)?.[1])
  const leader = /(\S+) is the leader/.exec(quorum)?.[1]
  return [
    ...claims,
    { about: 'the members', drawn: voters, actual: members.length },
    {
      about: 'the leader',
      drawn: leader,
      actual: members.find(({ spec }) => spec.nodeName === leader)?.spec.nodeName ?? null,
    },
  ]
}

/** Compares the plain fields directly under `spec` and `status`. Each line starts with its indentation, such as `3ch`. */
function fieldClaims(lines: readonly string[], object): Claim[] {
  let section = ''
  return lines.flatMap((line) => {
    section = /^1ch (\w+):/.exec(line)?.[1] ?? section
    const [, field, value] = /^3ch (\w+): ([\w./-]+)$/.exec(line) ?? []
    if (!field || !['spec', 'status'].includes(section)) return []
    return { about: `${section}.${field}`, drawn: value, actual: String(object?.[section]?.[field]) }
  })
}
