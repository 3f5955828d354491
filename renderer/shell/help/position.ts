/** Converts between an article's scroll offset and a `ReadingPlace`'s position. The article's parent scrolls. */

const boxesOf = (article: Element): DOMRect[] => [...article.children].map((block) => block.getBoundingClientRect())

export function positionIn(article: Element): number {
  const scroller = article.parentElement!
  const edge = scroller.getBoundingClientRect().top
  const boxes = boxesOf(article)
  const index = boxes.findIndex(({ bottom, height }) => height > 0 && bottom > edge)
  const box = boxes[index]
  return box ? index + Math.max(0, (edge - box.top) / box.height) : 0
}

export function scrollToPosition(article: Element, position: number): void {
  const scroller = article.parentElement!
  const rest = boxesOf(article).slice(Math.floor(position))
  // The panel hides pictures.
  const box = rest.find(({ height }) => height > 0)
  if (!box || position === 0) scroller.scrollTop = 0
  else {
    const within = box === rest[0] ? (position % 1) * box.height : 0
    scroller.scrollTop += box.top + within - scroller.getBoundingClientRect().top
  }
}
