import _host

PIPE, STDOUT, DEVNULL = -1, -2, -3


class SubprocessError(Exception):
    pass


class CalledProcessError(SubprocessError):
    def __init__(self, returncode, cmd, output=None, stderr=None):
        self.returncode, self.cmd, self.output, self.stdout, self.stderr = returncode, cmd, output, output, stderr

    def __str__(self):
        if self.returncode < 0:
            return f'Command {self.cmd!r} died with signal {-self.returncode}.'
        return f'Command {self.cmd!r} returned non-zero exit status {self.returncode}.'


class CompletedProcess:
    def __init__(self, args, returncode, stdout=None, stderr=None):
        self.args, self.returncode, self.stdout, self.stderr = args, returncode, stdout, stderr

    def check_returncode(self):
        if self.returncode:
            raise CalledProcessError(self.returncode, self.args, self.stdout, self.stderr)

    def __repr__(self):
        return f'CompletedProcess(args={self.args!r}, returncode={self.returncode})'


def run(args, input=None, capture_output=False, shell=False, text=False, universal_newlines=False, check=False, stdout=None, stderr=None, env=None, cwd=None, timeout=None, encoding=None):
    if timeout is not None:
        _host.note('subprocess timeout', 'the command runs to its end')
    import os
    import sys
    text = text or universal_newlines or encoding is not None
    words = ['/bin/sh', '-c', args] if shell else [args] if isinstance(args, str) else [str(word) for word in args]
    if stderr == STDOUT:
        words = ['/bin/sh', '-c', 'exec "$@" 2>&1', 'sh'] + words
    captures = capture_output or stdout in (PIPE, DEVNULL) or stderr in (PIPE, DEVNULL)
    sys.stdout.flush()
    before = os.getcwd()
    if cwd is not None:
        os.chdir(cwd)
    try:
        code, out, err = _host.spawn(words, input.encode() if isinstance(input, str) else input, captures, os.environ if env is None else env)
    finally:
        os.chdir(before)
    read = lambda data, wanted: None if data is None or not wanted else data.decode() if text else data
    done = CompletedProcess(args, code, read(out, capture_output or stdout == PIPE), read(err, capture_output or stderr == PIPE))
    if captures and not capture_output:
        if stdout is None and out:
            sys.stdout.write(out.decode())
        if stderr is None and err:
            sys.stderr.write(err.decode())
    if check:
        done.check_returncode()
    return done


def call(args, **more):
    return run(args, **more).returncode


def check_call(args, **more):
    return run(args, check=True, **more).returncode


def check_output(args, **more):
    return run(args, check=True, stdout=PIPE, **more).stdout


def getoutput(command):
    return run(command, shell=True, capture_output=True, text=True).stdout.rstrip('\n')


class Popen:
    """Runs to its end at once: what it says is there for communicate."""

    def __init__(self, args, **more):
        self._done = run(args, **more)
        self.args, self.returncode, self.pid = args, self._done.returncode, 0

    def communicate(self, input=None, timeout=None):
        return self._done.stdout, self._done.stderr

    def wait(self, timeout=None):
        return self.returncode

    poll = wait
