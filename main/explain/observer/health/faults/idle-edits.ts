/** Edits on a node that have no effect. The component works, so they are warnings beside its verdict. */
import { jsonEqual } from '../../../../api/machinery/equality.ts'
import { prose } from '../../../../text/marked-text.ts'
import { folderOf } from '../facts/cluster.ts'
import { onNode } from '../facts/commands.ts'
import { fileFields } from '../facts/file-fields.ts'
import { editsOf, readFile } from '../facts/files.ts'
import { runningProcess, type PlacedInstance } from '../facts/instances.ts'
import { isNodeFile, nodeFile, sourcesOf } from '../facts/sources.ts'
import { manifestInUse, manifestNames } from '../facts/static-pods.ts'
import { code, repair, subjectOf, type HealthContext, type Fault } from './fault.ts'
import { titleOf } from './places.ts'
import { needsReload, restartStep } from './reread.ts'

// This limit is stated in main/explain/diagnosis/thresholds.md.
const restartWithinMs = 60_000

const notice = { code: 'idle-edit', state: 'running', summary: 'running without the edit', warning: true } as const

/** A second file in the folder of static pods, such as a backup, runs in place of the one that was edited. */
function hiddenManifest({ node }: PlacedInstance): Fault | undefined {
  const names = manifestNames(node)
  const pathOf = (name: string): string => `${folderOf(node)}/${name}`
  const editedAt = (name: string): number => editsOf(node).findLast(({ path }) => path === pathOf(name))?.time ?? 0
  for (const name of names) {
    const pod = node.manifests.podOf(name)
    // An invalid manifest names no pod, so only its name leads to a copy.
    const isCopy = (other: string): boolean => other.startsWith(name) && !!node.manifests.podOf(other)
    const used = pod ? manifestInUse(node, name) : names.find(isCopy)
    if (!used || used === name || editedAt(name) < editedAt(used)) continue
    if (jsonEqual(pod, node.manifests.podOf(used))) continue
    const target = nodeFile(node, pathOf(used))
    return {
      ...notice,
      since: Math.max(editedAt(name), node.manifests.changedAt),
      cause: prose`${titleOf({ target })} defines the same pod as ${code(name)}, so the kubelet ignores ${code(name)}.`,
      consequence: prose`Edits to ${code(name)} have no effect. The kubelet reads every file in that folder whose name does not start with a dot.`,
      suspects: [{ target }, { target: nodeFile(node, pathOf(name)) }],
      next: repair('Move the extra file out of the manifests folder', onNode(node, 'mv', '-n', target.path, '/root/')),
    }
  }
  return undefined
}

const settingsIn = (text = ''): string[] => fileFields(text).map(({ name, value }) => `${name}=${value}`)

/** Finds a file that has changed since the process read it. */
function unreadFile(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const { node, unit } = instance
  const startedAt = runningProcess(instance)?.startedAt
  const edits = editsOf(node)
  const isSystemd = (path: string): boolean => path.includes('/systemd/')
  if (startedAt === undefined || !edits.some(({ time, path }) => time > startedAt || isSystemd(path))) return undefined
  const lacksReload = unit !== undefined && needsReload(instance, unit)
  const read = sourcesOf(context.cluster, instance).flatMap(({ role, target }) =>
    role !== 'manifest' && isNodeFile(target) ? target.path : [],
  )
  const edit = edits.findLast(({ path, time }) => {
    if (lacksReload) return isSystemd(path) && path.includes(`/${unit}.service`)
    if (time <= startedAt || !read.includes(path)) return false
    return !jsonEqual(settingsIn(readFile(node, path, startedAt)), settingsIn(readFile(node, path)))
  })
  if (!edit || context.now - edit.time < restartWithinMs) return undefined
  const target = nodeFile(node, edit.path)
  const next = restartStep(context, instance, edit.path)
  const why = lacksReload
    ? prose`systemd uses the old unit until you run ${code('systemctl daemon-reload')} and restart the service`
    : prose`${subjectOf(instance)} reads that file only when it starts`
  return (
    next && {
      ...notice,
      since: edit.time,
      cause: prose`${titleOf({ target })} has changed, but ${why}.`,
      suspects: [{ target }],
      next,
    }
  )
}

export function idleEdit(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  return (instance.component === 'kubelet' ? hiddenManifest(instance) : undefined) ?? unreadFile(context, instance)
}
