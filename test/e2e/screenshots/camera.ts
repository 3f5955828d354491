import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { root } from '../support/lab-process.ts'

export const isReview = process.argv.includes('--review')
export const folder = join(root, isReview ? 'test-results' : 'resources', 'screenshots')
export const manualSize = { width: 1280, height: 800 }
export const settleMs = 1_200
const reviewSizes = [{ width: 1920, height: 1080 }, manualSize]

async function captureForReview(page: Page, name: string): Promise<void> {
  for (const size of reviewSizes) {
    await page.setViewportSize(size)
    await page.waitForTimeout(settleMs)
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme })
      await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
      await page.screenshot({ path: join(folder, `${name}-${size.width}-${colorScheme}.png`) })
    }
  }
}

/** Finds the smallest rectangle that holds all the parts. */
async function boxAround(parts: readonly Locator[]) {
  const boxes = await Promise.all(parts.map(async (part) => (await part.boundingBox())!))
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))]
  const right = Math.max(...boxes.map((box) => box.x + box.width))
  const bottom = Math.max(...boxes.map((box) => box.y + box.height))
  return { x, y, width: right - x, height: bottom - y }
}

async function screenshot(page: Page, parts: readonly Locator[] = []): Promise<Buffer> {
  await page.mouse.move(0, page.viewportSize()!.height - 1)
  await page.waitForTimeout(settleMs)
  return page.screenshot({ clip: parts.length > 0 ? await boxAround(parts) : undefined })
}

/** Writes a PNG, or a GIF of several frames. A palette makes the file about a third of the size. */
function save(file: string, frames: readonly Buffer[]): void {
  const palette = 'split[a][b];[a]palettegen=max_colors=256[p];[b][p]paletteuse=dither=none'
  const input = ['-f', 'image2pipe', '-framerate', '0.4', '-i', '-']
  const output = [...(frames.length > 1 ? ['-final_delay', '500'] : []), join(folder, file)]
  execFileSync('ffmpeg', ['-v', 'error', '-y', ...input, '-vf', palette, ...output], { input: Buffer.concat(frames) })
}

/** Takes a picture of the window, or only of these parts, which is easier to read in the narrow Help panel. */
export async function picture(page: Page, name: string, ...parts: Locator[]): Promise<void> {
  if (isReview) await captureForReview(page, name)
  else save(`${name}.png`, [await screenshot(page, parts)])
}

/** A picture that the manual does not show. */
export async function reviewPicture(page: Page, name: string): Promise<void> {
  if (isReview) await captureForReview(page, name)
}

export async function animation(
  page: Page,
  name: string,
  play: (frame: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const frames: Buffer[] = []
  let count = 0
  await play(async () => {
    if (isReview) await captureForReview(page, `${name}-${++count}`)
    else frames.push(await screenshot(page))
  })
  if (!isReview) save(`${name}.gif`, frames)
}
