import { watchEffect } from 'vue'
import type { PagePicture } from '../../../preload/contract/lessons.ts'
import { placeOf, useNavigation } from '../../shared/stores/navigation.ts'

/** Outlines the part that a page points at. A style rule also reaches a part that is drawn later. */
export function useHighlight(page: () => PagePicture): void {
  const navigation = useNavigation()
  watchEffect((onCleanup) => {
    const { view, highlight } = page()
    if (!highlight || (view && placeOf(`#/${view}`).view !== navigation.place.view)) return
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(
      `:is(main, aside, [data-part=following]) [data-part='${CSS.escape(highlight)}'] { outline: 2px dashed var(--accent); outline-offset: 1px; border-radius: var(--radius) }`,
    )
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
    onCleanup(() => (document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet)))
  })
}
