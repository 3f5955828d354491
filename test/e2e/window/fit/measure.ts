export interface Miss {
  readonly kind: 'overlap' | 'unreachable' | 'cut' | 'broken' | 'same-label'
  readonly text: string
  /** The nearest classes, by which to find it in the source. */
  readonly where: string
}

/**
 * Runs in the page, and reads the open dialog or else the whole window. It works from geometry, so it also reads what
 * has scrolled out of sight. The terminal and the editor lay themselves out, and are left out.
 */
export function measureFit(): Miss[] {
  interface Box {
    readonly left: number
    readonly right: number
    readonly top: number
    readonly bottom: number
  }
  interface Room {
    /** What its ancestors leave of an element, inside the nearest one that scrolls. */
    readonly clip: Box
    readonly scroller: Element | undefined
  }
  interface Label {
    readonly element: Element
    readonly name: string
    readonly namespace?: string | undefined
    readonly shown: string
  }

  /** A cut name is recognised by half of its characters, or by this many. */
  const recognisedBy = 12
  const cutsMax = 2
  /** A longer run of letters is a hash or a key, which has to break somewhere. */
  const wordMax = 24
  const leftOut = '.xterm, .cm-editor, .visually-hidden, .skip, [inert], option'
  const scope = [...document.querySelectorAll('[role=dialog], [role=alertdialog]')].at(-1) ?? document.body
  const misses: Miss[] = []
  function miss(kind: Miss['kind'], element: Element, text: string): void {
    const classes: string[] = []
    for (let each: Element | null = element; each && classes.length < 4; each = each.parentElement)
      if (each.classList.length > 0) classes.unshift(`.${each.classList[0]}`)
    misses.push({ kind, text, where: classes.join(' ') })
  }
  const quoted = (text: string): string => `"${text.trim().replace(/\s+/g, ' ').slice(0, 80)}"`
  const isDrawn = (element: Element): boolean =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !element.closest(leftOut)
  const common = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  })
  const exceeds = (box: Box, width: number, height: number): boolean =>
    box.right - box.left > width && box.bottom - box.top > height
  const scrolls = (overflow: string): boolean => overflow === 'auto' || overflow === 'scroll'

  const endless: Box = { left: -Infinity, right: Infinity, top: -Infinity, bottom: Infinity }
  const rooms = new Map<Element, Room>()
  function roomIn(element: Element | null): Room {
    if (!element) return { clip: endless, scroller: undefined }
    let room = rooms.get(element)
    if (room) return room
    const { overflowX, overflowY, position, display } = getComputedStyle(element)
    room = roomIn(position === 'fixed' ? null : element.parentElement)
    if (!['inline', 'contents'].includes(display) && (overflowX !== 'visible' || overflowY !== 'visible')) {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      const movesX = scrolls(overflowX) && element.scrollWidth > element.clientWidth
      const movesY = scrolls(overflowY) && element.scrollHeight > element.clientHeight
      const own = {
        ...endless,
        ...(overflowX !== 'visible' && !movesX && { left, right }),
        ...(overflowY !== 'visible' && !movesY && { top, bottom }),
      }
      room = movesX || movesY ? { clip: own, scroller: element } : { ...room, clip: common(room.clip, own) }
    }
    rooms.set(element, room)
    return room
  }
  const onScreen = (box: Box, scroller: Element | undefined): Box => {
    if (!scroller) return box
    const outer = roomIn(scroller.parentElement)
    return onScreen(common(common(box, scroller.getBoundingClientRect()), outer.clip), outer.scroller)
  }

  const lines: { element: Element; source: Node; text: string; box: Box; scroller: Element | undefined }[] = []
  const labels: Label[] = []
  const range = new Range()
  function boxesOf(node: Text, start: number, end: number): DOMRect[] {
    range.setStart(node, start)
    range.setEnd(node, end)
    const boxes = [...range.getClientRects()].filter(({ width }) => width > 0)
    // A line with an ellipsis has a second box, for the part that is left.
    return boxes.filter(
      (box) => !boxes.some((other) => other.top === box.top && other.left === box.left && other.width > box.width),
    )
  }

  function readText(node: Text, element: Element): void {
    const { clip, scroller } = roomIn(element)
    const boxes = boxesOf(node, 0, node.length)
    const seen = boxes.filter((box) => exceeds(common(box, clip), 1, box.height / 2))
    for (const box of seen) lines.push({ element, source: node, text: node.data, box: common(box, clip), scroller })
    if (seen.length === 0) return
    if (boxes.length > 1 && !element.closest('pre, [role=log]'))
      for (const { 0: word, index } of node.data.matchAll(/[\p{L}\d]+/gu))
        if (word.length <= wordMax && new Set(boxesOf(node, index, index + word.length).map(({ top }) => top)).size > 1)
          miss('broken', element, `"${word}" breaks in the middle, in ${quoted(node.data)}`)

    // A sentence or a command may lose its end. A label is a name with at most two words beside it.
    const name = node.data.trim()
    if ((element.closest('code') ?? node).textContent.trim().split(/\s+/).length > 3) return
    const title = element.closest('[title]')?.getAttribute('title')
    // A chapter's tip, for one, is not the name in its sentence.
    const isFullName = title && name.split('…').every((piece) => title.includes(piece))
    if (/\S…\S/.test(name) && isFullName) labels.push({ element, name: title, shown: name })
    else if (seen.some(({ left, right }) => right > clip.right + 1 || left < clip.left - 1)) {
      const box = seen[0]!
      const perCharacter = box.width / name.length
      const from = Math.max(0, Math.round((clip.left - box.left) / perCharacter))
      const to = box.right > clip.right + 1 ? Math.floor((clip.right - box.left) / perCharacter) - 1 : name.length
      const shown = name.slice(from, Math.max(from, to))
      if (boxes.length === 1) addCut({ element, name, shown: `${from > 0 ? '…' : ''}${shown}…` })
    }
  }

  /** FittedName draws its pieces as generated content, in a monospace face. */
  function readFittedName(element: Element): void {
    const { clip, scroller } = roomIn(element)
    const own = element.getBoundingClientRect()
    const outer = roomIn(element.parentElement).clip
    if (!exceeds(common({ ...own.toJSON(), right: own.right + 1 } as Box, outer), 0, own.height / 2)) return
    const pieces = [...element.querySelectorAll<HTMLElement>('.pieces > [data-text]')]
    const shownOf = (piece: HTMLElement): string => {
      const text = piece.dataset['text']!
      const box = piece.getBoundingClientRect()
      const perCharacter = (piece.scrollWidth * piece.currentCSSZoom) / text.length
      const isCut = piece.scrollWidth > piece.clientWidth + 1
      const drawn = isCut ? `${text.slice(0, Math.max(0, Math.floor(box.width / perCharacter) - 1))}…` : text
      const from = Math.max(0, Math.round((clip.left - box.left) / perCharacter))
      return drawn.slice(from, Math.max(from, Math.round((clip.right - box.left) / perCharacter)))
    }
    const name = pieces.map((piece) => piece.dataset['text']).join('')
    const namespace = element.textContent.slice(0, -name.length) || undefined
    lines.push({ element, source: element, text: name, box: common(own, clip), scroller })
    addCut({ element, name, namespace, shown: pieces.map(shownOf).join('') })
  }

  function addCut(label: Label): void {
    labels.push(label)
    const kept = label.shown.replaceAll('…', '').length
    if (kept < Math.min(recognisedBy, label.name.length / 2) || label.shown.length - kept > cutsMax)
      miss('cut', label.element, `${quoted(label.name)} shows as ${quoted(label.shown)}`)
  }

  const walker = document.createTreeWalker(scope, NodeFilter.SHOW_TEXT)
  for (let node; (node = walker.nextNode() as Text | null);)
    if (node.data.trim() && isDrawn(node.parentElement!)) readText(node, node.parentElement!)
  for (const element of scope.querySelectorAll('.short-name')) if (isDrawn(element)) readFittedName(element)

  const byShown = new Map<string, Label>()
  for (const label of labels) {
    const other = byShown.get(label.shown) ?? label
    byShown.set(label.shown, other)
    // A name that is given without its namespace may well be the same object.
    if (other.name !== label.name || (other.namespace && label.namespace && other.namespace !== label.namespace))
      miss(
        'same-label',
        label.element,
        `${quoted(other.name)} and ${quoted(label.name)} show as ${quoted(label.shown)}`,
      )
  }

  /** Something that floats over the view on purpose, such as a toast, hides what is under it. */
  const floating = '.floating, .dropdown-menu, [role=tooltip]'
  lines.sort((a, b) => a.box.top - b.box.top)
  for (const [index, a] of lines.entries())
    for (let next = index + 1; next < lines.length && lines[next]!.box.top < a.box.bottom; next++) {
      const b = lines[next]!
      if (a.source === b.source || !exceeds(common(a.box, b.box), 2, 6)) continue
      const isSeen =
        a.scroller === b.scroller || exceeds(common(onScreen(a.box, a.scroller), onScreen(b.box, b.scroller)), 2, 6)
      const isUnderHeading = (a.scroller?.scrollTop ?? 0) > 0 && [a, b].some(({ element }) => isSticky(element))
      if (isSeen && !isUnderHeading && a.element.closest(floating) === b.element.closest(floating))
        miss('overlap', b.element, `${quoted(b.text)} lies on ${quoted(a.text)}`)
    }
  function isSticky(element: Element | null): boolean {
    return element !== null && (getComputedStyle(element).position === 'sticky' || isSticky(element.parentElement))
  }

  function isHit(control: Element): boolean {
    const targets = [control, ...((control as HTMLInputElement).labels ?? [])]
    return [...control.getClientRects()].some(({ left, top, width, height }) =>
      [0.5, 0.15, 0.85].some((share) => {
        const hit = document
          .elementsFromPoint(left + width * share, top + height * share)
          .find((each) => !each.closest(floating) || control.closest(floating))
        return targets.some((target) => target.contains(hit ?? null))
      }),
    )
  }
  /** Scrolls only what a user can: `scrollIntoView` would also move an ancestor that hides its overflow. */
  function isHitAfterScrolling(control: Element): boolean {
    const moved: [Element, number, number][] = []
    for (let { scroller } = roomIn(control.parentElement); scroller; { scroller } = roomIn(scroller.parentElement)) {
      const [box, view] = [control.getBoundingClientRect(), scroller.getBoundingClientRect()]
      const { overflowX, overflowY } = getComputedStyle(scroller)
      moved.push([scroller, scroller.scrollLeft, scroller.scrollTop])
      scroller.scrollBy({
        left: scrolls(overflowX) ? (box.left + box.right - view.left - view.right) / 2 : 0,
        top: scrolls(overflowY) ? (box.top + box.bottom - view.top - view.bottom) / 2 : 0,
        behavior: 'instant',
      })
    }
    const isReached = isHit(control)
    for (const [scroller, left, top] of moved) scroller.scrollTo({ left, top, behavior: 'instant' })
    return isReached
  }
  for (const control of scope.querySelectorAll(':is(button, a[href], input, select, textarea, summary):not(:disabled)'))
    if (
      isDrawn(control) &&
      getComputedStyle(control).pointerEvents !== 'none' &&
      !isHit(control) &&
      !isHitAfterScrolling(control)
    )
      miss('unreachable', control, `${quoted(control.ariaLabel ?? control.textContent)} cannot be reached`)
  return misses
}
