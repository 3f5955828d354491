import { closeCompletion, selectedCompletion, selectedCompletionIndex } from '@codemirror/autocomplete'
import { indentService } from '@codemirror/language'
import { Prec, type Extension } from '@codemirror/state'
import { keymap, type EditorView } from '@codemirror/view'

/** Returns the column of the line after `line`, or nothing within brackets. */
export function columnAfter(line: string): number | undefined {
  const [, lead = '', rest = ''] = /^( *(?:-(?: +|$))*)(.*)$/s.exec(line)!
  const content = rest.replace(/(^|\s)#.*/, '').trimEnd()
  if (/(^|: )[[{][^\]}]*$/.test(content)) return undefined
  if (/:( +&\S+)?( +[|>][-+\d]*)?$/.test(content)) return lead.length + 2
  // After a plain item, such as an argument, the next dash follows.
  const isPlainItem = content !== '' && !/^(?:"[^"]*"|'[^']*'|[^"'[{].*?): |^[|>][-+\d]*$/.test(content)
  if (isPlainItem && lead.includes('-')) return lead.lastIndexOf('-')
  return lead.endsWith('-') ? lead.length + 1 : lead.length
}

/** The language's own rule needs a text that parses, and never indents after a key. */
const indentation = indentService.of(({ state, simulatedBreak }, position) => {
  if (simulatedBreak !== position) return undefined
  const { text, from } = state.doc.lineAt(position)
  const before = text.slice(0, position - from)
  // A line that is only pushed down keeps its indentation.
  return before.trim() === '' && text.trim() !== '' ? text.search(/\S/) : columnAfter(before)
})

/** Closes the list of values before Enter reaches it, unless the user has chosen a value or typed its beginning. */
function closeUnmeantCompletion(view: EditorView): boolean {
  const { state } = view
  const option = selectedCompletion(state)
  // Only fields and examples have `apply`, and their names are never a whole line.
  if (!option || option.apply !== undefined || selectedCompletionIndex(state) !== 0) return false
  const { head } = state.selection.main
  const word = /[^\s"']*$/.exec(state.sliceDoc(state.doc.lineAt(head).from, head))![0]
  if (option.label === word || !option.label.toLowerCase().startsWith(word.toLowerCase())) closeCompletion(view)
  return false
}

/** Makes Enter do what someone who types YAML from memory expects. It must come before the completion's extension. */
export const enterKey: Extension = [
  indentation,
  Prec.highest(keymap.of([{ key: 'Enter', run: closeUnmeantCompletion }])),
]
