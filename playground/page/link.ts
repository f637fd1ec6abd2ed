// A text in the fragment of a link, which no server sees. It is gzip in base64url: the checksum reveals a damaged link.

const PREFIX = "#text=";

/** A short link can unpack to gigabytes. */
const MAX_BYTES = 1 << 20;

export function fitsInLink(text: string): boolean {
  return new Blob([text]).size <= MAX_BYTES;
}

export async function fragmentOf(text: string): Promise<string> {
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream("gzip"));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return PREFIX + base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Throws an error with a message for the reader if the fragment has no text. */
export async function textOf(fragment: string): Promise<string> {
  let size = 0;
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const collector = new WritableStream<Uint8Array<ArrayBuffer>>({
    write(chunk) {
      size += chunk.length;
      if (size > MAX_BYTES) throw new RangeError();
      chunks.push(chunk);
    },
  });

  try {
    const base64 = fragment.slice(PREFIX.length).replaceAll("-", "+").replaceAll("_", "/");
    const packed = new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]).stream();
    await packed.pipeThrough(new DecompressionStream("gzip")).pipeTo(collector);
    return await new Response(new Blob(chunks)).text();
  } catch {
    if (size > MAX_BYTES) throw new Error("The text of this link exceeds the limit of 1 MiB. Ask for it as a file.");
    throw new Error("This link is damaged; perhaps its end was cut off. Copy all of it, and try again.");
  }
}
