import { expect, test, vi } from 'vitest'
import { nextTick } from 'vue'
import { show, withLab } from '../../testing/mount.ts'
import StepChecks from './StepChecks.vue'

/** A line passes if nothing was found. */
const pageWith = (...findings: string[]) => ({
  label: '',
  text: '',
  hints: [],
  check: 'manual',
  result: { passed: false, checks: findings.map((found, index) => ({ text: `Line ${index}`, passed: !found, found })) },
})

test('the list scrolls to a new finding or the next failing line, and otherwise stays put', async ({
  onTestFinished,
}) => {
  withLab()
  const scrolled: string[] = []
  const spy = vi.spyOn(Element.prototype, 'scrollIntoView').mockImplementation(function (this: Element) {
    scrolled.push(/Line \d/.exec(this.textContent)![0])
  })
  onTestFinished(() => spy.mockRestore())
  const checks = show(StepChecks, { props: { page: pageWith('', 'It has 1 restart', '', 'It is missing') } })
  await nextTick()
  expect(checks.text()).toContain('2 of 4 done')
  expect(scrolled.splice(0)).toEqual(['Line 1'])

  const after = async (...findings: string[]) => (
    await checks.setProps({ page: pageWith(...findings) }),
    scrolled.splice(0)
  )
  expect(await after('', 'It has 2 restart', '', 'It is missing')).toEqual([])
  expect(await after('', 'It has 2 restart', 'It broke', 'It is missing')).toEqual(['Line 2'])
  expect(await after('', '', '', 'It is missing')).toEqual(['Line 3'])
})

test('a remark is shown with its undo command, and is not a line of the checklist', () => {
  withLab()
  const page = pageWith('', 'It is missing')
  const remarks = [{ text: 'It has a new label.', undo: 'kubectl label namespace shop done-' }]
  const checks = show(StepChecks, { props: { page: { ...page, result: { ...page.result, remarks } } } })
  expect(checks.text()).toContain('1 of 2 done')
  expect(checks.find('[aria-label="Remarks"]').text()).toMatch(
    /It has a new label\..*kubectl label namespace shop done-/s,
  )
})
