import type { Lesson } from './lesson.ts'
import { mapTexts } from './parameters.ts'

export const clusterNames: readonly string[] =
  'alder aspen beech birch cedar elm fir hazel holly larch lime maple oak olive pine rowan teak willow yew spruce'.split(
    ' ',
  )

/** Renames `controlplane` to `CLUSTER-cp` and `node01` to `CLUSTER-node01`, so that each task has its own hosts. */
export function inCluster(task: Lesson, cluster: string): Lesson {
  const rename = (text: string): string =>
    text.replace(/\b(?:controlplane|node0\d)\b/g, (name) => `${cluster}-${name === 'controlplane' ? 'cp' : name}`)
  return {
    ...mapTexts(task, rename),
    host: task.host && rename(task.host),
    spec: { ...task.spec, machines: task.spec.machines.map((each) => ({ ...each, name: rename(each.name) })) },
    assets: task.assets.map((asset) => ({ ...asset, machine: rename(asset.machine) })),
  }
}
