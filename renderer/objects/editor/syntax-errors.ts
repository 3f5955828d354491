import { linter, type Diagnostic } from '@codemirror/lint'
import { YamlSyntaxError } from '../../../main/api/machinery/codec/yaml-cursor.ts'
import { parseYamlTree } from '../../../main/api/machinery/codec/yaml-tree.ts'
import { yamlDocuments } from '../../../main/api/machinery/codec/yaml.ts'

/** Longer documents are checked only at review, so that typing stays responsive. */
const charactersMax = 100_000

/** Underlines the first syntax error of each document. */
export const syntaxErrors = linter(({ state: { doc } }): Diagnostic[] => {
  if (doc.length > charactersMax) return []
  const diagnostics: Diagnostic[] = []
  const report = (error: unknown, start: number): void => {
    const isSyntax = error instanceof YamlSyntaxError
    const from = Math.min(start + (isSyntax ? error.offset : 0), doc.length)
    const message = isSyntax ? error.problem : (error as Error).message
    diagnostics.push({ from, to: doc.lineAt(from).to, severity: 'error', message })
  }
  try {
    for (const { text, offset } of yamlDocuments(doc.toString())) {
      try {
        parseYamlTree(text)
      } catch (error) {
        report(error, offset)
      }
    }
  } catch (error) {
    report(error, 0)
  }
  return diagnostics
})
