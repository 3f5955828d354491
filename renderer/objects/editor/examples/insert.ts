import type { Completion, CompletionSource } from '@codemirror/autocomplete'
import { isolateHistory } from '@codemirror/commands'
import type { Text } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { apiVersionOf, useDiscovery, type Resource } from '../../../shared/api/discovery.ts'
import { creatable } from './kinds.ts'

/** Replaces a range, or the whole text, with a kind's example. This is one step to undo. */
export async function insertExample(
  view: EditorView,
  resource: Resource,
  namespace = 'default',
  { from, to } = { from: 0, to: view.state.doc.length },
): Promise<void> {
  const { doc } = view.state
  const { startingText } = await import('./starting-text.ts')
  const text = await startingText(resource, { namespace, beside: doc.toString() })
  // The user has gone on typing.
  if (view.state.doc !== doc) return
  view.dispatch({
    changes: { from, to, insert: to < doc.length ? text.trimEnd() : text },
    selection: { anchor: from },
    annotations: isolateHistory.of('full'),
    effects: EditorView.scrollIntoView(from, { y: 'start', yMargin: 60 }),
  })
  view.focus()
}

/** Offers each kind's example in a YAML document that has nothing but comments and the word being typed. */
export function exampleCompletion(
  options: () => { readonly namespace?: string | undefined; readonly syntaxOnly?: boolean },
): CompletionSource {
  return async ({ state, pos, explicit }) => {
    const { namespace, syntaxOnly } = options()
    const line = state.doc.lineAt(pos)
    const isWord = pos === line.to && /^[a-z0-9]*$/i.test(line.text) && (explicit || line.length > 0)
    if (syntaxOnly || !isWord || !isAloneInDocument(state.doc, line.number)) return null
    const { exampleFor } = await import('./catalogue.ts')
    const { resources } = useDiscovery()
    const kinds = creatable(resources).map((resource): Completion => {
      const example = exampleFor(resource, resources)
      return {
        label: resource.kind,
        detail: example ? 'example' : `required fields, ${apiVersionOf(resource)}`,
        ...(example && { info: example.summary }),
        // The fields `apiVersion` and `kind` come first.
        boost: example ? -1 : -50,
        apply: (view, _, from, to) => void insertExample(view, resource, namespace, { from, to }),
      }
    })
    return { from: line.from, options: kinds }
  }
}

function isAloneInDocument(doc: Text, lineNumber: number): boolean {
  return [-1, 1].every((step) => {
    for (let number = lineNumber + step; number >= 1 && number <= doc.lines; number += step) {
      const { text } = doc.line(number)
      if (text.startsWith('---')) break
      if (!/^\s*(#|$)/.test(text)) return false
    }
    return true
  })
}
