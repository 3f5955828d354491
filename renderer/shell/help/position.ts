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
  const box = boxesOf(article)[Math.floor(position)]
  if (!box || position === 0) scroller.scrollTop = 0
  else scroller.scrollTop += box.top + (position % 1) * box.height - scroller.getBoundingClientRect().top
}
