/**
 * Lets the browser translate the window. A translator rewrites an element's children: Chrome replaces text nodes with
 * `<font>` elements, and Firefox reorders them and drops comments. Vue keeps the old nodes, so its updates would be
 * lost or throw. Such an element gets its own children back just before Vue changes it, and is then translated again.
 */

/** Commands, output and cluster data, and the pop-ups that mix them with other words. */
const verbatim = `code, pre, kbd, .fact, .xterm, .cm-editor, [data-action],
  [role=dialog], [role=alertdialog], [role=menu], [role=tooltip]`

const guarded = new WeakSet<Node>()
/** Restored since the observer last ran, which must not take that for a translation. */
const restored = new Set<Node>()

export function supportTranslation(root: Element): void {
  const observer = new MutationObserver((records) => {
    const changes = new Map<Element, MutationRecord[]>()
    const oldTexts = new Map<Node, string | null>()
    for (const record of records) {
      const { target } = record
      if (!(target instanceof Element)) oldTexts.set(target, oldTexts.get(target) ?? record.oldValue)
      else if (changes.has(target)) changes.get(target)!.push(record)
      else changes.set(target, [record])
    }
    for (const [parent, list] of changes) {
      if (parent.closest('[translate=no]')) continue
      markVerbatim(parent)
      if (!guarded.has(parent) && !restored.has(parent) && isTranslation(list))
        guard(parent, childrenBefore(parent, list), oldTexts)
    }
    restored.clear()
  })
  markVerbatim(root)
  observer.observe(root, { subtree: true, childList: true, characterData: true, characterDataOldValue: true })
}

function markVerbatim(parent: Element): void {
  for (const element of parent.querySelectorAll(verbatim))
    if (!element.hasAttribute('translate')) element.setAttribute('translate', 'no')
}

/** Vue makes no `<font>`, and never empties an element to put the same children back. */
function isTranslation(records: readonly MutationRecord[]): boolean {
  const removed = new Set<Node>()
  let wasEmptied = false
  return records.some(({ addedNodes, removedNodes, previousSibling, nextSibling }) => {
    for (const node of removedNodes) removed.add(node)
    wasEmptied ||= removedNodes.length > 0 && !previousSibling && !nextSibling
    return [...addedNodes].some((node) => node.nodeName === 'FONT' || (wasEmptied && removed.has(node)))
  })
}

function childrenBefore(parent: Element, records: readonly MutationRecord[]): Node[] {
  const children: Node[] = [...parent.childNodes]
  for (const { addedNodes, removedNodes, previousSibling } of records.toReversed())
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, addedNodes.length, ...removedNodes)
  return children
}

/** Shadows the DOM properties that Vue uses. Translators run in another JavaScript world, and see the real ones. */
function guard(parent: Element, children: readonly Node[], oldTexts: ReadonlyMap<Node, string | null>): void {
  const texts = children.map((child) => oldTexts.get(child) ?? child.nodeValue)
  const shadowed: [Node, keyof Node][] = []
  const shadow = (node: Node, key: keyof Node, descriptor: PropertyDescriptor): void => {
    Object.defineProperty(node, key, { ...descriptor, configurable: true })
    shadowed.push([node, key])
  }
  const restore = (): Element => {
    for (const [node, key] of shadowed) Reflect.deleteProperty(node, key)
    guarded.delete(parent)
    restored.add(parent)
    for (const node of [...parent.childNodes]) if (!children.includes(node)) node.remove()
    for (const [index, child] of children.entries()) {
      if (child.nodeValue !== texts[index]) child.nodeValue = texts[index]!
      // An element that moves loses the focus.
      if (parent.childNodes[index] !== child) parent.insertBefore(child, parent.childNodes[index] ?? null)
    }
    return parent
  }
  const restoreBeforeSet = (node: Node, key: 'nodeValue' | 'textContent'): void =>
    shadow(node, key, {
      get: () => Reflect.get(Node.prototype, key, node),
      set(text: string) {
        restore()
        node[key] = text
      },
    })

  guarded.add(parent)
  shadow(parent, 'insertBefore', { value: (node: Node, anchor: Node | null) => restore().insertBefore(node, anchor) })
  shadow(parent, 'removeChild', { value: (node: Node) => restore().removeChild(node) })
  restoreBeforeSet(parent, 'textContent')
  for (const [index, child] of children.entries()) {
    shadow(child, 'parentNode', { value: parent })
    shadow(child, 'nextSibling', { value: children[index + 1] ?? null })
    restoreBeforeSet(child, 'nodeValue')
  }
}
