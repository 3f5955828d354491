/** `v-focus` gives an element the focus when it appears, and selects an input's text. */
export const vFocus = {
  mounted(element: HTMLElement): void {
    element.focus()
    if (element instanceof HTMLInputElement) element.select()
  },
}
