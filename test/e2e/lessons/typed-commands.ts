import type { Page } from 'playwright-core'
import { commandsToType } from '../../../main/lab/lessons/testing/foundations.ts'

/** What a learner types on a page: the commands that it spells out, or else what its buttons leave of the solution. */
export function typedCommands({ text, solution = '' }: { text: string; solution?: string }): string[] {
  const given = commandsToType(text)
  if (given.length > 0 || !text.includes('**Your turn.**')) return given
  return solution.split('\n').filter((line) => /^[^#]/.test(line) && !text.includes(`\n${line}\n`))
}

/** Fills in a command's words in capitals, from what the terminal has shown. */
export function placeholderFiller(page: Page): (command: string) => Promise<string> {
  let seen = ''
  return async (command) => {
    seen += `\n${await page.locator('.xterm-rows').innerText()}`
    return command
      .replace('NAME', 'hello')
      .replace('ADDRESS', () => /ClusterIP\s+(\S+)/.exec(seen)![1]!)
      .replace('POD', () => /(\S+)\s+0\/1/.exec(seen)![1]!)
  }
}

export async function typeCommand(page: Page, command: string): Promise<void> {
  await page.locator('.xterm-helper-textarea').focus()
  await page.keyboard.insertText(command)
  await page.keyboard.press('Enter')
}
