import { resolve } from 'node:path'
import { expect, test } from 'vitest'
import { parseServeFlags } from '../../flags.ts'
import { lessonImagePolicy } from './image-policy.ts'
import type { Lesson } from './lesson.ts'

test('a built-in lesson keeps real pull errors whatever --unknown-images says', () => {
  const policies = (id: string) =>
    (['ask', 'placeholder', 'fail'] as const).map((ofLab) => lessonImagePolicy({ id } as Lesson, ofLab))
  expect(policies('repairs/image-tag')).toEqual(['fail', 'fail', 'fail'])
  expect(policies(resolve('scenario'))).toEqual(['hint', 'placeholder', 'fail'])
})

test("the lessons' own policy is no value of the flag", async () => {
  await expect(parseServeFlags(['--unknown-images=hint'])).rejects.toThrow('ask, placeholder or fail, not "hint"')
})
