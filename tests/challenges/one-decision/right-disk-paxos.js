// Disk Synod (Gafni and Lamport, Disk Paxos, 2003, §3.1). Each node is a processor, and also a
// disk with one block for each processor. A disk makes no promises: it only stores and returns.
const PHASE_MS = 200;

const disk = load("disk", {});

on("write", ({ block }, from) => {
  // The paper's disks take a processor's writes in order, so a late message must not undo one.
  const old = disk[from] ?? { mbal: 0, bal: 0 };
  if (block.mbal >= old.mbal && block.bal >= old.bal) disk[from] = block;
  save("disk", disk);
  send(from, { type: "blocks", mbal: block.mbal, bal: block.bal, blocks: Object.values(disk) });
});

class Processor {
  // The current ballot, the last one that has reached phase 2, and the value of that one.
  dblock = load("dblock", { mbal: 0, bal: 0, inp: null });
  highestSeen = 0;
  phase = null;

  /** Starts ballots until one commits, and returns its value. */
  async decide(input) {
    while (!(await this.tryBallot(input))) await sleep(random(10, 200));
    return this.dblock.inp;
  }

  async tryBallot(input) {
    // Each processor has its own ballot numbers, and they only grow.
    const round = Math.floor(Math.max(this.dblock.mbal, this.highestSeen) / nodes.length) + 1;
    const mbal = round * nodes.length + nodes.indexOf(me);
    const blocks = await this.writeAndRead({ ...this.dblock, mbal });
    if (blocks === null) return false;
    // After phase 1, take the value of the block with the largest bal, or else the own input.
    const latest = blocks.reduce((a, b) => (b.bal > a.bal ? b : a));
    // The end of phase 2 commits that value.
    return (await this.writeAndRead({ mbal, bal: mbal, inp: latest.inp ?? input })) !== null;
  }

  /** Runs a phase. Returns the blocks of a majority of the disks, or null if the ballot aborts. */
  writeAndRead(block) {
    this.dblock = block;
    save("dblock", block);
    for (const node of nodes) send(node, { type: "write", block });
    return new Promise((end) => {
      this.phase = { read: new Map(), end };
      setTimeout(end, PHASE_MS, null);
    });
  }

  receive({ mbal, bal, blocks }, from) {
    if (this.phase === null || mbal !== this.dblock.mbal || bal !== this.dblock.bal) return;
    const { read, end } = this.phase;
    this.highestSeen = Math.max(this.highestSeen, ...blocks.map((block) => block.mbal));
    // A block with a larger mbal aborts the ballot.
    if (this.highestSeen > mbal) return end(null);
    // A phase is complete once a majority of the disks has been written and then read.
    if (2 * read.set(from, blocks).size > nodes.length) end([...read.values()].flat());
  }
}

const processor = new Processor();
let decision = null;
show(() => processor.dblock);

on("blocks", (message, from) => processor.receive(message, from));

on("request", async ({ id, value }, client) => {
  // The outcome is not saved: after a restart, another ballot finds it again.
  decision ??= processor.decide(value);
  send(client, { type: "reply", id, value: await decision });
});
