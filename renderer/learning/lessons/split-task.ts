/** Splits a page at the paragraph that starts with "Your turn" or "Question", if other text comes before it. */
export function splitTask(markdown: string): { introduction: string; task: string } {
  const at = markdown.search(/^\*\*(Your turn|Question)\b/m)
  const introduction = markdown.slice(0, Math.max(0, at))
  const isInCode = (introduction.match(/^```/gm)?.length ?? 0) % 2 === 1
  return introduction.trim() && !isInCode
    ? { introduction, task: markdown.slice(at) }
    : { introduction: markdown, task: '' }
}
