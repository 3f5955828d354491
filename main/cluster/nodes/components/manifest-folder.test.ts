import { expect, test } from 'vitest'
import { readPod } from './manifest-folder.ts'

const manifest = (key: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, volumeMounts: [{name: v, ${key}: /v}]}]}}`

test('a static pod whose mount has no mountPath is refused', () => {
  expect(readPod(manifest('mountPath')).metadata.name).toBe('a')
  expect(() => readPod(manifest('mountpath'))).toThrow('spec.containers[0].volumeMounts[0].mountPath: Required value')
})
