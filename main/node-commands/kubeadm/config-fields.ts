import { clusterConfiguration } from './config-maps.ts'
import { overrideFields } from './read-overrides.ts'
import type { Run } from './run.ts'

export function leaves(value: unknown, path = ''): [path: string, values: string[]][] {
  if (value === null) return []
  const isLeaf = typeof value !== 'object' || (Array.isArray(value) && value.every((each) => typeof each !== 'object'))
  if (isLeaf) return [[path, [value].flat().map(String)]]
  return Object.entries(value).flatMap(([key, each]) => leaves(each, path === '' ? key : `${path}.${key}`))
}

/** Gives a note for each field that is not read, unless it has the lab's value or one of `defaults`. */
export function noteUnreadFields(
  run: Run,
  document: unknown,
  isRead: (path: string) => boolean,
  defaults: readonly object[] = [],
): void {
  const own = clusterConfiguration(run.environment.spec, '', { version: run.version, certSans: [] })
  const usual = new Set([own, ...defaults].flatMap((each) => leaves(each).map(String)))
  for (const [path, values] of leaves(document))
    if (!isRead(path) && !overrideFields.some((field) => field.test(path)) && !usual.has(String([path, values])))
      run.context.notSimulated(`kubeadm's field ${path}`, 'it has no effect', {
        manual: 'administration.md#kubeadms-commands',
      })
}
