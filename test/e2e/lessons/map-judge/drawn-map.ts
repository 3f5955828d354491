/** Reads what the cluster's map draws from the page, and knows nothing of how the window chose it. */
import type { Page } from 'playwright-core'

export interface DrawnPod {
  /** `Pod/namespace/name`. */
  readonly key: string
  /** The machine whose box it stands in. '' among the pods without a node. */
  readonly node: string
  /** Its state's icon, such as `running`. */
  readonly mark: string
  /** The words of its tooltip. */
  readonly label: string
  /** The restarts that it shows. */
  readonly restarts: number
}

/** A Service, or a workload in the strip under the map. */
export interface DrawnOwner {
  readonly kind: string
  readonly name: string
  /** Its visible words, such as `3 of 4 pods ready` or `3/4`. */
  readonly text: string
  /** Its state's icon, or ''. */
  readonly mark: string
}

export interface DrawnMachine {
  readonly name: string
  /** The icon of its Node. '' for a machine that is no node. */
  readonly mark: string
  readonly text: string
}

export interface DrawnMap {
  readonly pods: readonly DrawnPod[]
  /** The tooltips of the cells that only count their pods. */
  readonly groups: readonly string[]
  readonly owners: readonly DrawnOwner[]
  readonly machines: readonly DrawnMachine[]
  /** `process/name@machine`. */
  readonly processes: readonly string[]
  /** What has a ring, because it takes part in the chapter. The names are those of `red`. */
  readonly ringed: readonly string[]
  /** The arrows' labels that lie on a wire, and so seem to belong to it. */
  readonly labelsOnWires: readonly string[]
  /** The window's clock, as `hh:mm:ss.mmm`. '' in the present. */
  readonly clock: string
  /**
   * What has the colour of a failure, or a ring of that colour: `Pod/namespace/name`, `Service/name`, `Node/name`,
   * `process/name@machine`, `arrow`, or else the element's classes.
   */
  readonly red: readonly string[]
}

/** Runs in the page. */
function readMap(): DrawnMap {
  const frame = document.querySelector('.map .ground')!.closest('figure')!
  const all = (selector: string): Element[] => [...frame.querySelectorAll(selector)]
  const labelOf = (element: Element | null): string => element?.getAttribute('aria-label') ?? ''
  const textOf = (element: Element | null): string => element?.textContent?.replace(/\s+/g, ' ').trim() ?? ''
  const marks = ['running', 'pending', 'failed', 'terminating', 'completed', 'unknown']
  const markOf = (element: Element | null): string =>
    marks.find((mark) => element?.classList.contains(`is-${mark}`)) ??
    marks.find((mark) => element?.querySelector(`.mark.${mark}`)) ??
    ''

  /** The smallest of these elements that covers the middle of `element`. */
  function under(element: Element, selector: string): Element | undefined {
    const { x, y, width, height } = element.getBoundingClientRect()
    const [middle, centre] = [y + height / 2, x + width / 2]
    return all(selector)
      .map((each) => ({ each, box: each.getBoundingClientRect() }))
      .filter(({ box }) => box.left <= centre && centre <= box.right && box.top <= middle && middle <= box.bottom)
      .filter(({ box }) => box.width >= width * 0.7 && box.height >= height * 0.7)
      .sort((a, b) => a.box.width - b.box.width)[0]?.each
  }

  const podSelector = '.pod, .unscheduled > button[aria-label^="Pod "]'
  const podKey = (pod: Element): string => `Pod/${/^Pod ([^:]+):/.exec(labelOf(pod))![1]}`
  const machineName = (machine: Element): string => textOf(machine.querySelector('.name'))

  function ownerOf(element: Element): DrawnOwner {
    if (element.matches('.service')) {
      const [, kind = '', name = ''] = /^(\w+) (?:[^/:]+\/)?([^:]+):/.exec(labelOf(element.querySelector('.open')))!
      return { kind, name, text: textOf(element.querySelector('.facts')), mark: markOf(element) }
    }
    const [, name = ''] = /\/([^:]+):/.exec(element.getAttribute('title')!)!
    return {
      kind: textOf(element.querySelector('.third')),
      name,
      text: textOf(element.querySelector(':scope > .fact.second')),
      mark: markOf(element),
    }
  }

  const ownerSelector = '.service, [aria-label="Your workloads"] .button[title]:has(.fact)'
  const thingSelector = `${podSelector}, ${ownerSelector}, .process, .body, .head, .machine, .group`
  function nameOf(element: Element): string {
    const isRing = element.matches('.spotlight rect')
    const thing = isRing ? under(element, thingSelector) : element.closest(thingSelector)
    if (element.matches('.spotlight path')) return 'arrow'
    if (!thing)
      return `${element.closest('[class]')!.getAttribute('class')} ${labelOf(element.closest('[aria-label]'))}`
    if (thing.matches(podSelector)) return podKey(thing)
    if (thing.matches(ownerSelector)) return `${ownerOf(thing).kind}/${ownerOf(thing).name}`
    if (thing.matches('.head, .machine')) return `Node/${machineName(thing)}`
    const label = labelOf(thing.querySelector('button'))
    const [, name, machine] = /^Open the (.+) dashboard for (.*)$/.exec(label) ?? []
    return name ? `process/${name}@${machine}` : label
  }

  /** Without its opacity. A browser gives a mixed colour in fractions. */
  function rgbOf(colour: string): string {
    const scale = colour.startsWith('color(') ? 255 : 1
    const parts = colour.match(/[\d.]+/g) ?? []
    return parts
      .slice(0, 3)
      .map((part) => Math.round(Number(part) * scale))
      .join()
  }
  const probe = frame.appendChild(document.createElement('i'))
  const reds = ['--danger', '--danger-quiet', '--state-failed'].map((name) => {
    probe.style.color = `var(${name})`
    return rgbOf(getComputedStyle(probe).color)
  })
  probe.remove()

  function isRed(element: Element): boolean {
    if (element.matches('svg, g') || element.closest('marker') || !element.checkVisibility()) return false
    const style = getComputedStyle(element)
    const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '')
    const colours =
      element instanceof SVGElement
        ? [style.stroke, style.fill]
        : [
            hasText ? style.color : '',
            style.borderTopWidth === '0px' ? '' : style.borderTopColor,
            style.backgroundColor,
          ]
    return colours.some((colour) => reds.includes(rgbOf(colour)))
  }

  const wirePoints = (all('.wires g:not(.quiet) .line, .spotlight .line') as SVGPathElement[]).flatMap((path) => {
    const [origin, ground] = [path.ownerSVGElement!.getBoundingClientRect(), path.closest<HTMLElement>('.ground')!]
    const scale = origin.width / Number.parseFloat(ground.style.width)
    return Array.from({ length: Math.ceil(path.getTotalLength() / 12) }, (_, index) => {
      const { x, y } = path.getPointAtLength(index * 12)
      return { x: origin.x + x * scale, y: origin.y + y * scale }
    })
  })
  function isOnWire(label: Element): boolean {
    const { left, right, top, bottom } = label.getBoundingClientRect()
    return wirePoints.some(({ x, y }) => left < x && x < right && top < y && y < bottom)
  }

  return {
    pods: all(podSelector).map((pod) => {
      const machine = pod.matches('.pod') ? under(pod, '.machine') : undefined
      const restarts = [...pod.querySelectorAll('.restarts')].reduce(
        (sum, each) => sum + Number.parseInt(textOf(each)),
        0,
      )
      return {
        key: podKey(pod),
        node: machine ? machineName(machine) : '',
        mark: markOf(pod),
        label: labelOf(pod),
        restarts,
      }
    }),
    groups: all('.group.map-cell').map((group) => group.getAttribute('title')!),
    owners: all(ownerSelector).map(ownerOf),
    machines: all('.ground .head').map((head) => ({
      name: machineName(head),
      mark: markOf(head),
      text: `${labelOf(head)} ${textOf(head.closest('.machine'))}`,
    })),
    processes: all('.process').map(nameOf),
    ringed: all('.spotlight rect').map(nameOf),
    labelsOnWires: all('.arrow-label').filter(isOnWire).map(textOf),
    clock: /\d\d:\d\d:\d\d\.\d{3}/.exec(textOf(document.querySelector('header')))?.[0] ?? '',
    red: [...new Set(all('.ground *, [aria-label="Your workloads"] *').filter(isRed).map(nameOf))],
  }
}

export const drawnMap = (page: Page): Promise<DrawnMap> => page.evaluate(readMap)
