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

/** Checks the files as a project, and lists each error's place and code. */
function errorsIn(sources: Record<string, string>, compilerOptions: object, include = ['*.vue']): string[] {
  // Inside the repository, where `vue` resolves.
  mkdirSync(join(root, 'test-results'), { recursive: true })
  const folder = mkdtempSync(join(root, 'test-results', 'components-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const project = {
    extends: '../../tsconfig.json',
    compilerOptions,
    include,
  }
  const files = { 'tsconfig.json': JSON.stringify(project), ...sources }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)

  const args = ['test/runner/check-vue-types.mjs', folder]
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  expect(status, stdout).toBe(1)
  return (stdout.match(/[^/\n]+?: error \S+(?=:)/g) ?? []).sort()
}

test('each lint rule that needs types reports its fault in a component, on its line', () => {
  // Without null checks, the compiler itself accepts a promise as a condition.
  expect(errorsIn({ 'Editor.vue': editor, 'Page.vue': page }, { strictNullChecks: false })).toEqual([
    'Page.vue(11,3): error typescript(no-floating-promises)',
    'Page.vue(12,9): error typescript(await-thenable)',
    'Page.vue(13,7): error typescript(no-misused-promises)',
    'Page.vue(14,11): error typescript(switch-exhaustiveness-check)',
  ])
})

const drawing = (markup: string): string => `<script setup lang="ts">
import { joined, prose, unmarked, type Prose } from '../../main/text/marked-text.ts'
import CauseText from '../../renderer/shared/design/CauseText.vue'

const { title } = defineProps<{ title: Prose }>()
defineExpose({ joined, prose, unmarked, CauseText })
</script>
<template>${markup}</template>
`
const refused = {
  Method: ['<p>{{ title.trim() }}</p>', 'TS2339'],
  Template: ['<CauseText :text="`${title}.`" />', 'TS2731'],
  Sum: [`<CauseText :text="title + '.'" />`, 'TS2469'],
  Join: [`<CauseText :text="[title, title].join(' ')" />`, 'typescript(no-base-to-string)'],
  Conversion: ['<p>{{ String(title) }}</p>', 'typescript(no-base-to-string)'],
  Interpolation: ['<p>{{ title }}</p>', 'TS2345'],
  Tight: ['<p>{{title}}</p>', 'TS2345'],
  List: ['<p>{{ [title] }}</p>', 'TS2345'],
  Text: ['<p v-text="title" />', 'TS2345'],
  Tooltip: ['<p :title="title" />', 'TS2345'],
  Name: ['<p :aria-label="title" />', 'TS2345'],
  FallingThrough: ['<CauseText text="" :aria-label="title" />', 'TS2345'],
}

test('a sentence cannot be edited, or drawn without its marks', () => {
  const right = `<CauseText :text="joined([prose\`\${title}.\`, title], ' ')" :title="unmarked(title)" />{{ unmarked(title) }}`
  const include = ['*.vue', '../../renderer/shared/design/CauseText.vue']
  const sources = Object.entries(refused).map(([name, [markup]]) => [`${name}.vue`, drawing(markup)])
  const errors = errorsIn({ ...Object.fromEntries(sources), 'Right.vue': drawing(right) }, {}, include)
  const inTemplates = errors.map((error) => error.replace(/\(8,\d+\)/, ''))
  for (const [name, [, code]] of Object.entries(refused)) expect(inTemplates).toContain(`${name}.vue: error ${code}`)
  expect(errors.filter((error) => !Object.hasOwn(refused, error.split('.')[0]))).toEqual([])
})
