import { watchEffect } from 'vue'

/** A selector for the parts of a picture with these space-separated names. */
export const partsSelector = (names: string): string =>
  `:is(${names
    .split(' ')
    .map((name) => `[data-part~='${CSS.escape(name)}']`)
    .join()})`

/** Keeps a style rule in the document, so that it also reaches a part that is drawn later. */
export function useStyleRule(rule: () => string | undefined): void {
  watchEffect((onCleanup) => {
    const text = rule()
    if (!text) return
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(text)
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
    onCleanup(() => (document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet)))
  })
}
