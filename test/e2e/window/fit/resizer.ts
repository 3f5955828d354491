import type { Page, ViewportSize } from 'playwright-core'

export interface Resizer {
  /** Lays the page out in this size, and paints only a corner of it. Painting it all would double the time. */
  layOut(size: ViewportSize): Promise<void>
  /** Gives the whole window this size, for a click or a screenshot. */
  show(size: ViewportSize): Promise<void>
}

const corner = { x: 0, y: 0, width: 16, height: 16, scale: 1 }

export async function resizerOf(page: Page): Promise<Resizer> {
  const session = await page.context().newCDPSession(page)
  const resize = async (size: ViewportSize, viewport?: typeof corner): Promise<void> => {
    const screen = { ...size, deviceScaleFactor: 1, mobile: false }
    await session.send('Emulation.setDeviceMetricsOverride', { ...screen, ...(viewport && { viewport }) })
  }
  return {
    layOut: (size) => resize(size, corner),
    show: async (size) => {
      await resize(size)
      await page.setViewportSize(size)
    },
  }
}
