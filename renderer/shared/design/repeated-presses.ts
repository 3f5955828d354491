const controls = 'button, [role=button], [role=menuitem], [role=option]'

type Place = 'control' | 'stepper' | 'elsewhere'

function placeOf({ target }: Event): Place {
  const control = target instanceof Element ? target.closest(controls) : null
  if (!control) return 'elsewhere'
  return control.closest('[data-repeats]') ? 'stepper' : 'control'
}

function ignore(event: Event): void {
  event.preventDefault()
  event.stopImmediatePropagation()
}

/**
 * Makes a double click or a held Enter on a control count as one press. The second click would otherwise repeat the
 * action, or hit whatever took the control's place, such as Power on or a dialog's button. A stepper, such as Next,
 * has the attribute `data-repeats`, and gets every press. Text and tables keep their double clicks.
 */
export function ignoreRepeatedPresses(): void {
  let previous: Place = 'elsewhere'
  let current: Place = 'elsewhere'
  const options = { capture: true }

  // A pointer event has no click count, but unlike a mouse event it also arrives from a disabled button.
  window.addEventListener('pointerdown', (event) => ([previous, current] = [current, placeOf(event)]), options)
  const onClick = (event: MouseEvent): void => {
    if (event.detail > 1 && (current === 'control' || current !== previous)) ignore(event)
  }
  // Otherwise the ignored click would still move the focus.
  window.addEventListener('mousedown', onClick, options)
  window.addEventListener('click', onClick, options)
  window.addEventListener(
    'keydown',
    (event) => event.key === 'Enter' && event.repeat && placeOf(event) === 'control' && ignore(event),
    options,
  )
}
