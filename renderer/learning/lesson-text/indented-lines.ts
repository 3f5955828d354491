/** A line that is indented further would have too little room left. */
const columnsMax = 24

/**
 * Puts the rest of each indented line of a code block in an `.indented` element, with its depth in `--columns`. A long
 * line can then wrap under its own start. At the left edge, the rest of a YAML line would look like a top-level key.
 */
export function markIndentedLines(text: ParentNode): void {
  for (const code of text.querySelectorAll('pre code')) {
    if (code.children.length > 0) continue
    code.replaceChildren(
      ...code.textContent.split(/(\n)/).flatMap((line): (string | HTMLElement)[] => {
        const columns = line.search(/[^ ]/)
        if (columns < 1 || columns > columnsMax) return [line]
        const rest = Object.assign(document.createElement('span'), {
          className: 'indented',
          textContent: line.slice(columns),
        })
        rest.style.setProperty('--columns', String(columns))
        return [line.slice(0, columns), rest]
      }),
    )
  }
}
