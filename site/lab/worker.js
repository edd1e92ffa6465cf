// Runs the planner: a program that reads a request from its standard input, and writes the answer to its standard output.
// It is compiled for WASI, of which it needs only the few functions below.

class Exit extends Error {}

// What a function returns that does nothing (ENOSYS).
const notSupported = () => 52;

// A Blob would do the same, but asks another process of the browser.
function text(parts) {
  const decoder = new TextDecoder();
  return parts.map((part) => decoder.decode(part, { stream: true })).join('') + decoder.decode();
}

// Returns what the program writes, and what it reports about errors.
function run(module, request) {
  const output = [];
  const errors = [];
  const input = new TextEncoder().encode(request);
  let read = 0;
  let memory;
  // Calls `use` with each buffer of a list, and writes the sum of its results to `sum`.
  const each = (list, count, sum, use) => {
    const numbers = new DataView(memory.buffer);
    let total = 0;
    for (let number = 0; number < count; number += 1) {
      const [start, length] = [0, 4].map((offset) => numbers.getUint32(list + 8 * number + offset, true));
      total += use(new Uint8Array(memory.buffer, start, length));
    }
    numbers.setUint32(sum, total, true);
    return 0;
  };
  const calls = {
    fd_read: (file, list, count, sum) =>
      each(list, count, sum, (buffer) => {
        const part = input.subarray(read, read + buffer.length);
        buffer.set(part);
        read += part.length;
        return part.length;
      }),
    fd_write: (file, list, count, sum) =>
      each(list, count, sum, (buffer) => {
        (file === 1 ? output : errors).push(buffer.slice());
        return buffer.length;
      }),
    random_get: (start, length) => {
      crypto.getRandomValues(new Uint8Array(memory.buffer, start, length));
      return 0;
    },
    // Only for the seeds of hash maps. In nanoseconds.
    clock_time_get: (clock, precision, time) => {
      new DataView(memory.buffer).setBigUint64(time, BigInt(Date.now()) * 1_000_000n, true);
      return 0;
    },
    // No environment.
    environ_sizes_get: (count, size) => {
      new DataView(memory.buffer).setUint32(count, 0, true);
      new DataView(memory.buffer).setUint32(size, 0, true);
      return 0;
    },
    environ_get: () => 0,
    // No directories (EBADF). After any other error, the C library ends the program.
    fd_prestat_get: () => 8,
    proc_exit: () => {
      throw new Exit();
    },
  };
  const wasi = Object.fromEntries(WebAssembly.Module.imports(module).map(({ name }) => [name, calls[name] ?? notSupported]));
  const instance = new WebAssembly.Instance(module, { wasi_snapshot_preview1: wasi });
  memory = instance.exports.memory;
  try {
    instance.exports._start();
  } catch (error) {
    if (!(error instanceof Exit)) errors.push(new TextEncoder().encode(` (${error})`));
  }
  return [text(output), text(errors)];
}

onmessage = ({ data: { module, request } }) => {
  try {
    const [answer, errors] = run(module, request);
    postMessage(answer || JSON.stringify({ failure: errors || 'it has ended without an answer' }));
  } catch (error) {
    postMessage(JSON.stringify({ failure: String(error) }));
  }
};
