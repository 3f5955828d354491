import { escapeControls } from '../../kernel/terminal-text.ts'

/** Writes text that quotes objects or lesson files, which must not control the user's terminal. */
export function writeEscaped(stream: NodeJS.WritableStream, text: string): void {
  stream.write(escapeControls(text))
}
