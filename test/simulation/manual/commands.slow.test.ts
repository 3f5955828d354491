import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { Lexer, walkTokens } from 'marked'
import { expect, onTestFinished, test } from 'vitest'
import { WorkspaceFolder } from '../../../main/cluster/console/workspace-folder.node.ts'
import { DownloadGate } from '../../../main/lab/downloads/gate.ts'
import { addSamples } from '../../../main/lab/store/samples.ts'
import { NpmMirror } from '../../support/npm-mirror.ts'
import { addonsOf, enableAddon } from '../support/lab-addons.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'
import { results } from './results.ts'

const root = join(import.meta.dirname, '../../..')
const read = (page: string): string => readFileSync(join(root, 'docs', page), 'utf8')
const settleMs = 40_000

function blocksOf(page: string): string[] {
  const blocks: string[] = []
  void walkTokens(Lexer.lex(read(page)), (token) => {
    if (token.type === 'code' && token.lang === 'sh lab') blocks.push(token.text as string)
  })
  return blocks
}

const pages = [...read('index.md').matchAll(/^(?:-|\d+\.) \[.+?\]\((.+?)\)/gm)]
  .map(([, page]) => page!)
  .filter((page) => blocksOf(page).length > 0)

/** Types all lines at once, as Run does. The output is without the prompts' lines. */
async function run(
  lab: SimulatedLab,
  terminal: TestTerminal,
  block: string,
): Promise<{ output: string; exitCode: number }> {
  const end = /^exit code (\d+)\n/m
  const text = (): string => stripVTControlCharacters(terminal.text).replaceAll('\r', '')
  terminal.text = ''
  await terminal.type(`\r${block.replaceAll('\n', '\r')}\recho exit code $?\r`, 0)
  await lab.until(() => end.test(text()), 180_000, block)
  const [output, exitCode] = text().split(end)
  return { output: output!.replace(/^root@.*\n/gm, '').trimStart(), exitCode: Number(exitCode) }
}

test('every block with Run has a result to check', () => {
  expect(pages.map((page) => [page, blocksOf(page).length])).toEqual(
    Object.entries(results).map(([page, { length }]) => [page, length]),
  )
})

test('the commands of every page do what it says, in order and in one terminal', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-manual-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  addSamples(folder, root)
  const mirror = await NpmMirror.start()
  onTestFinished(() => mirror.stop())
  mirror.publishInstalled('express')
  const { download } = new DownloadGate({ mirrors: mirror.mirrors })
  const lab = await bootedLab({ workers: 3, workspace: new WorkspaceFolder(join(folder, 'workspace')), download })
  onTestFinished(() => lab.cluster.stop())
  const terminal = new TestTerminal(lab, { machine: '', cwd: '/root/workspace', columns: 500 })
  await lab.until(() => terminal.text.includes('root@'))
  for (const page of pages) {
    if (page === 'routing.md') await enableAddon(lab, addonsOf(lab, lab.cluster.options.spec), 'ingress')
    for (const [index, block] of blocksOf(page).entries()) {
      const { prints, says = '', exitCode = 0, afterwards } = results[page]![index]!
      const place = `${page}: ${block}`
      const ran = await run(lab, terminal, block)
      expect.soft(ran.output, place).toMatch(prints)
      expect.soft(ran.exitCode, place).toBe(exitCode)
      if (exitCode === 0) expect.soft(ran.output.replace(says, ''), place).not.toMatch(/^(?:error|-?bash:|orrery:)/im)
      if (!afterwards) continue
      await lab.cluster.kernel.runFor(settleMs)
      const { out, err } = await runOnMachine(lab, afterwards[0], '')
      expect.soft(out + err, `after ${place}`).toMatch(afterwards[1])
    }
  }
})
