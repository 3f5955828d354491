/** The window's words in four labs, in `test/transcripts/screens/views`. `--update` rewrites them. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { runInSequence } from '../../../support/sequence.ts'
import { root } from '../../support/lab-process.ts'
import { crowded, crowdedViews } from './crowded-lab.ts'
import { examples } from './examples.ts'
import { large, largeViews } from './large-lab.ts'
import { startScene } from './scene.ts'
import { small, smallViews } from './small-lab.ts'
import { untidy } from './untidy-lab.ts'
import { untidyViews } from './untidy-views.ts'
import { useBrowser, useWindow } from './window.ts'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 })
useBrowser()

describe.each([
  ['small', small, smallViews, 716],
  // A lower picture would leave out the folded workload and the node with a taint.
  ['crowded', crowded, crowdedViews, 744],
  ['large', large, largeViews, 744],
  // Tables draw only the rows that fit.
  ['untidy', untidy, untidyViews, 1800],
])('the %s lab', (_name, scene, views, height) => {
  runInSequence()
  useWindow(() => startScene(scene), height)
  views()
})

test('each kind that has an Overview of its own has an example', () => {
  const resources = Object.values(examples).flatMap((group) => Object.keys(group))
  const files = readdirSync(join(root, 'renderer/objects/inspector/overview/kinds'), {
    recursive: true,
    encoding: 'utf8',
  })
  const kinds = files.flatMap((file) => /([\w-]+?)y?(?<!\.test)\.ts$/.exec(file)?.[1]!.replaceAll('-', '') ?? [])
  expect(kinds).toContain('deployment')
  expect(
    kinds.filter((kind) => !resources.some((each) => new RegExp(`^(http)?${kind}(y?s|i?es)?\\b`).test(each))),
  ).toEqual([])
})
