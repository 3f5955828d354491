// Reads lines. It does not edit them, which a terminal does itself.
const EventEmitter = require('events')

class Interface extends EventEmitter {
  /** @type {((line: string) => void) | undefined} */
  #answer
  #prompt
  closed = false

  /** @param {{ input: NodeJS.ReadableStream, output?: NodeJS.WritableStream, prompt?: string }} options */
  constructor({ input, output, prompt = '> ' }) {
    super()
    this.input = input
    this.output = output
    this.#prompt = prompt
    const decoder = new (require('string_decoder').StringDecoder)()
    let rest = ''
    input.on('data', (data) => {
      const lines = (rest + decoder.write(data)).split(/\r?\n/)
      rest = lines.pop() ?? ''
      for (const line of lines) this.#take(line)
    })
    input.on('end', () => {
      if (rest) this.#take(rest)
      this.close()
    })
    input.resume()
  }
  /** @param {string} line */
  #take(line) {
    const answer = this.#answer
    this.#answer = undefined
    if (answer) answer(line)
    else if (!this.closed) this.emit('line', line)
  }
  /** Without a callback it returns a promise, as in `readline/promises`. @param {string} query @param {any[]} rest */
  question(query, ...rest) {
    this.output?.write(query)
    this.#answer = rest.find((each) => typeof each === 'function')
    return this.#answer ? undefined : new Promise((resolve) => (this.#answer = resolve))
  }
  /** @param {string} prompt */
  setPrompt(prompt) {
    this.#prompt = prompt
  }
  prompt() {
    this.output?.write(this.#prompt)
  }
  close() {
    if (this.closed) return
    this.closed = true
    this.input.pause()
    this.emit('close')
  }
  async *[Symbol.asyncIterator]() {
    for await (const [line] of EventEmitter.on(this, 'line', { close: ['close'] })) yield line
  }
}

/** @param {any} input @param {NodeJS.WritableStream} [output] */
const createInterface = (input, output) => new Interface(input.input ? input : { input, output })

module.exports = { Interface, createInterface, promises: { Interface, createInterface } }
