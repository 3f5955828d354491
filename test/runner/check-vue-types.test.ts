import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const root = join(import.meta.dirname, '../..')

const editor = `<script setup lang="ts">
defineExpose({ save: async (): Promise<void> => {} })
</script>
`
// Only the template says what `editor` is. Letters of several bytes come before the faults.
const page = `<template><Editor ref="editor" @click="close" /></template>

<script setup lang="ts">
import { useTemplateRef } from 'vue'
import Editor from './Editor.vue'

const { side } = defineProps<{ side: 'влево' | 'вправо' }>()
const editor = useTemplateRef('editor')

async function close(): Promise<void> {
  editor.value?.save()
  await side
  if (editor.value!.save()) return
  switch (side) {
    case 'влево':
  }
}
</script>
`

test('each lint rule that needs types reports its fault in a component, on its line', () => {
  // Inside the repository, where `vue` resolves.
  mkdirSync(join(root, 'test-results'), { recursive: true })
  const folder = mkdtempSync(join(root, 'test-results', 'components-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  // Without null checks, the compiler itself accepts a promise as a condition.
  const project = { extends: '../../tsconfig.json', compilerOptions: { strictNullChecks: false }, include: ['*.vue'] }
  const files = { 'tsconfig.json': JSON.stringify(project), 'Editor.vue': editor, 'Page.vue': page }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)

  const args = ['test/runner/check-vue-types.mjs', folder]
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  expect(stdout.match(/[^/]+?: error \S+(?=:)/g)?.sort(), stdout).toEqual([
    'Page.vue(11,3): error typescript(no-floating-promises)',
    'Page.vue(12,9): error typescript(await-thenable)',
    'Page.vue(13,7): error typescript(no-misused-promises)',
    'Page.vue(14,11): error typescript(switch-exhaustiveness-check)',
  ])
  expect(status).toBe(1)
})
