import { ByteDecoder, encodeBytes } from '../../kernel/byte-text.ts'
import { nullFile } from '../../node/runtime/processes/open-file.ts'
import { Pipe } from '../../node/runtime/processes/pipe.ts'
import { ExecError, type ProcessContext } from '../../node/runtime/processes/program.ts'

/** Runs a command line on this program's terminal, waits for it, and returns its exit code. */
export async function runChild(context: ProcessContext, command: string): Promise<number> {
  const { terminal } = context
  try {
    const child = context.spawn(['sh', '-c', command], { newGroup: true })
    const before = terminal?.foreground
    if (terminal) terminal.foreground = child.group
    const code = await child.wait()
    if (terminal && before !== undefined) terminal.foreground = before
    return code
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    await context.stderr.write(`sh: ${error.message}\n`)
    return 127
  }
}

/** Pipes `input` through a shell command, and returns its combined stdout and stderr. */
export async function filterThrough(context: ProcessContext, command: string, input: string): Promise<string> {
  const [into, from] = [new Pipe(), new Pipe()]
  into.reader.retain()
  from.reader.retain()
  let output = ''
  try {
    const child = context.spawn(['sh', '-c', command], { files: [into.reader, from.writer, from.writer] })
    into.reader.release()
    if (input !== '') into.push(encodeBytes(input))
    into.writer.retain()
    into.writer.release()
    const decoder = new ByteDecoder()
    for (let bytes = await from.reader.read(); bytes; bytes = await from.reader.read()) output += decoder.decode(bytes)
    output += decoder.end()
    await child.wait()
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    output = `sh: ${error.message}\n`
  } finally {
    from.reader.release()
  }
  return output
}

/** Whether standard input is a pipe or a file, rather than a terminal or /dev/null. */
export function isPiped(context: ProcessContext): boolean {
  return context.descriptors[0] !== undefined && context.descriptors[0] !== nullFile && !context.descriptors[0].terminal
}
