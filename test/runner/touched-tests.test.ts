import { join } from 'node:path'
import { expect, test } from 'vitest'
import { testFiles } from './test-files.mjs'
import { touchedTests } from './touched-tests.mjs'

const sources = new Map([
  ['main/a/rule.ts', ''],
  ['main/a/beside.test.ts', ''],
  ['main/b/engine.ts', "import '../a/rule.ts'; import text from '../../resources/words.yaml?raw'"],
  ['main/b/engine.test.ts', "import './engine.ts'"],
  ['main/c/cluster.ts', "await import('../b/engine.ts')"],
  ['test/simulation/far.test.ts', "import '../../main/c/cluster.ts'"],
  ['test/simulation/rule.slow.test.ts', "import '../../main/a/rule.ts'"],
  ['test/architecture/layers.test.ts', ''],
  ['test/e2e/site/guide.test.ts', ''],
])

test('a source gets the tests beside it, the nearest that import it, and the import rules', () => {
  expect(touchedTests(['main/a/rule.ts'], sources)).toEqual({
    run: ['main/a/beside.test.ts', 'main/b/engine.test.ts', 'test/architecture/layers.test.ts'],
    leftOut: ['test/simulation/rule.slow.test.ts'],
    untested: [],
  })
})

test('imported data gets the tests of its importer, and other data is reported', () => {
  expect(touchedTests(['resources/words.yaml', 'resources/icon.svg'], sources)).toEqual({
    run: ['main/b/engine.test.ts'],
    leftOut: [],
    untested: ['resources/icon.svg'],
  })
})

test("a changed slow test runs, but neither a deleted test nor the site's", () => {
  const changed = ['test/simulation/rule.slow.test.ts', 'test/e2e/site/guide.test.ts', 'main/a/gone.test.ts']
  expect(touchedTests(changed, sources)).toMatchObject({ run: [changed[0]], leftOut: [changed[1]] })
})

test.each([
  ['docs/window.md', 'test/architecture/docs-links.test.ts'],
  ['docs/guide/faults.md', 'renderer/shell/help/manual.test.ts'],
  ['resources/lessons/tasks/first-pod/index.json', 'main/lab/lessons/built-in.test.ts'],
  ['resources/lessons/paths.json', 'main/lab/lessons/progress/study-paths.test.ts'],
  ['resources/cards/commands.json', 'main/lab/lessons/cards/card.test.ts'],
  ['resources/quiz/quiz.sh', 'main/lab/lessons/quiz/question.test.ts'],
  ['resources/api/facts.json', 'main/api/kinds/round-trip.test.ts'],
])('%s gets %s, which reads it from the disk', (changed, wanted) => {
  const tests = new Map(testFiles(join(import.meta.dirname, '../..')).map((file) => [file, '']))
  expect(touchedTests([changed], tests).run).toContain(wanted)
})
