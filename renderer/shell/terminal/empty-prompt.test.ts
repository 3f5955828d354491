import { Terminal } from '@xterm/xterm'
import { expect, test } from 'vitest'
import { emptyPromptMachine } from './empty-prompt.ts'

const [on, off] = ['\x1b[?2004h', '\x1b[?2004l']
const prompt = `${on}\x1b[1;32mroot@controlplane\x1b[0m:\x1b[1;34m~/workspace\x1b[0m# `

test.each([
  ['a new prompt, which wraps', prompt, 'controlplane'],
  ['a prompt after output without a newline', `#1${prompt}`, 'controlplane'],
  ['a line that was erased', `${prompt}l\b \b`, 'controlplane'],
  ['a login to another node', `${prompt}ssh worker-1\r\n${on}root@worker-1:~# `, 'worker-1'],
  ['a prompt without a name', `${on}$ `, ''],
  ['a half-typed line', `${prompt}echo '`, undefined],
  ['a line that ends like a prompt', `${prompt}echo $ `, undefined],
  ['a line with the cursor at its start', `${prompt}ls\b\b`, undefined],
  ['a here-document', `${prompt}cat <<EOF\r\n${off}${on}> `, undefined],
  ['a running program', `${prompt}cat > a.yaml\r\n${off}`, undefined],
  ['an editor', `${prompt}vi\r\n${off}\x1b[?1049h${on}# `, undefined],
  ['a shell in a container', `${prompt}kubectl exec\r\n${off}/ # `, undefined],
])('%s: %#', async (_, output, expected) => {
  const terminal = new Terminal({ cols: 20, rows: 10, allowProposedApi: true })
  await new Promise<void>((resolve) => terminal.write(output, resolve))
  expect(emptyPromptMachine(terminal)).toBe(expected)
})
