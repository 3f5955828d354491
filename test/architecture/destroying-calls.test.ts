import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { listSources } from './layers.ts'

const root = join(import.meta.dirname, '../..')
const sources = listSources(root, ['renderer'])
  .filter((file) => !file.endsWith('.test.ts') && !file.startsWith('renderer/testing/'))
  .map((file) => ({ file: file.slice('renderer/'.length), text: readFileSync(join(root, file), 'utf8') }))

/** A call whose name says that it destroys something, or one of those that do so under another name. */
const destroying =
  /^\w+\.(delete|discard|reset|remove|restore|restart|erase|terminate|clear|replace)|^(lesson\.(goBack|startOver)|lab\.create|branch\.(create|keep)|exercise\.markStart|replay\.close)$/
const calls = /(\bconfirmed\s*\??\.)?\bcall\(([^,]*),/g

/** The calls that need no question, each with the reason. */
const harmless: Readonly<Record<string, string>> = {
  'experiments/branch/BranchDialog.vue branch.keep': 'Outside a lesson, both sides stay.',
  'experiments/traffic/TrafficPanel.vue traffic.remove': 'The cluster is not changed.',
  'learning/lessons/GuidePanel.vue lesson.discard': 'The guide was never begun.',
  'learning/quiz/DemonstrationPanel.vue lesson.restart': 'A demonstration runs by itself.',
  'objects/editor/code-command.ts drafts.discard': 'Its command has ended, and Recently deleted keeps the text.',
  'objects/editor/drafts.ts drafts.remove': 'The draft was applied, saved or edited back to its base.',
  'shared/stores/debugger.ts debugger.removeBreakpoint': 'A breakpoint is a setting.',
  'shared/stores/lessons.ts lesson.removeCourse': 'Its files and progress stay.',
  'shell/downloads/DownloadSettings.vue downloads.clearCache': 'It can be downloaded again.',
  'shell/file-review/ProgressRestore.vue files.restoreProgress': 'It only adds progress.',
  'shell/labs/restart-lab.ts lab.restart': 'A stored lab starts from its disk.',
}

const unconfirmedCalls = (text: string): string[] =>
  [...text.matchAll(calls)]
    .filter(([, confirmed]) => !confirmed)
    .flatMap(([, , name]) => [...name!.matchAll(/'([^']+)'/g)].map(([, each]) => each!))
    .filter((name) => destroying.test(name))

test('a call that destroys work is made through the answer of the confirm dialog', () => {
  const found = sources.flatMap(({ file, text }) => unconfirmedCalls(text).map((name) => `${file} ${name}`))
  expect(found.sort(), 'Ask with askFirst or ConfirmDialog, and use confirmed.call').toEqual(
    Object.keys(harmless).sort(),
  )
})

test('the check finds a call that bypasses the dialog', () => {
  const text = `call(all ? 'lab.delete' : 'lab.list', null); confirmed?.call('lab.reset', null)`
  expect(unconfirmedCalls(text)).toEqual(['lab.delete'])
})

test('only the confirm dialog hands out its answer', () => {
  const importers = sources.filter(({ text }) => /import \{[^}]*\bnewConfirmed\b/.test(text)).map(({ file }) => file)
  expect(importers).toEqual(['shared/components/ConfirmDialog.vue'])
})
