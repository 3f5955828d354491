/** The pictures in a rendered page of the manual. Each loads when the reader comes near it. */

/** Loads the pictures down to this block, because they would move it when they arrive. */
export async function loadPicturesUpTo(article: Element, block: Element): Promise<void> {
  const pictures = [...article.querySelectorAll('img')].filter(
    (picture) => block.contains(picture) || block.compareDocumentPosition(picture) & Node.DOCUMENT_POSITION_PRECEDING,
  )
  for (const picture of pictures) picture.loading = 'eager'
  await Promise.allSettled(pictures.map((picture) => picture.decode()))
}

/** Replaces each animation with its first frame, which is what a canvas draws of it. */
export function stopAnimations(article: Element): void {
  for (const animation of article.querySelectorAll<HTMLImageElement>('.animation img')) {
    const replace = (): void => {
      const still = document.createElement('canvas')
      still.width = animation.naturalWidth
      still.height = animation.naturalHeight
      still.setAttribute('role', 'img')
      still.setAttribute('aria-label', animation.alt)
      still.getContext('2d')!.drawImage(animation, 0, 0)
      animation.after(still, Object.assign(document.createElement('span'), { textContent: 'Play the animation' }))
      animation.hidden = true
    }
    animation.addEventListener('load', replace, { once: true })
  }
}
