import { previousIndex, nextIndex } from './columns.ts'
import type { Editor } from './editor.ts'
import { isCancel, isCharacter, keyName, textOfKeys } from './input.ts'

const historyMax = 200

/** Reads an Ex command or search pattern on the command line. Returns undefined if cancelled. */
export async function readCommandLine(editor: Editor, prompt: string, text = ''): Promise<string | undefined> {
  const { input } = editor
  const line = { prompt, text, index: text.length }
  const history = prompt === ':' ? editor.history.command : editor.history.search
  const typed = input.interactive
  const firstKey = input.command.length
  let recalled = history.length
  let prefix: string | undefined
  const replace = (from: number, to: number, inserted = ''): void => {
    line.text = line.text.slice(0, from) + inserted + line.text.slice(to)
    line.index = from + inserted.length
  }
  editor.commandLine = line
  try {
    for (let key = await input.next(); key !== 'Enter'; key = await input.next()) {
      const { index } = line
      editor.showMessage('')
      if (isCancel(key) || (key === 'Backspace' && line.text === '')) return undefined
      if (['Up', 'Down', '\x10', '\x0e'].includes(key)) {
        const start = (prefix ??= line.text)
        const older = key === 'Up' || key === '\x10'
        const fits = (entry: string, at: number) => entry.startsWith(start) && (older ? at < recalled : at > recalled)
        const found = older ? history.findLastIndex(fits) : history.findIndex(fits)
        if (found >= 0 || !older) recalled = found >= 0 ? found : history.length
        replace(0, line.text.length, history[recalled] ?? start)
        continue
      }
      prefix = undefined
      if (key === 'Backspace') replace(previousIndex(line.text, index), index)
      else if (key === 'Delete') replace(index, nextIndex(line.text, index))
      else if (key === '\x15') replace(0, index)
      else if (key === '\x17') replace(line.text.slice(0, index).search(/(\w+|[^\w\s]+|)\s*$/), index)
      else if (key === 'Left') line.index = previousIndex(line.text, index)
      else if (key === 'Right') line.index = Math.min(line.text.length, nextIndex(line.text, index))
      else if (key === 'Home' || key === '\x02') line.index = 0
      else if (key === 'End' || key === '\x05') line.index = line.text.length
      else if (key === '\x16') replace(index, index, textOfKeys([await input.next()]))
      else if (key === '\x12') replace(index, index, editor.registers.get(await input.next())?.lines.join('\r'))
      else if (isCharacter(key) && (key >= ' ' || key === '\t')) replace(index, index, key)
      else if (!key.startsWith('Paste')) editor.showMessage(`${keyName(key)} is not simulated here`, true)
    }
  } finally {
    editor.commandLine = undefined
  }
  // Record the final text instead of the typed keys, so that `.` does not depend on the command history.
  const literal = [...line.text].flatMap((char) => (char < ' ' ? ['\x16', char] : [char]))
  input.command = [...input.command.slice(0, firstKey), '\x15', ...literal, 'Enter']
  if (typed && line.text !== '' && history.at(-1) !== line.text) history.push(line.text)
  if (history.length > historyMax) history.shift()
  return line.text
}
