//! A node of the preconfirmation network on rust-libp2p, for `RustPeerIT`.
//!
//! Run it as `rust-peer CHAIN_ID V1|V1Lazy`. It meets one other node. It reads commands and writes events, one on
//! each line, and ends when its input ends. It also ends on any message that it cannot decode or verify.

mod containers;
mod network;

use std::collections::HashMap;
use std::time::{Duration, Instant};

use libp2p::core::upgrade::Version;
use libp2p::futures::{StreamExt, channel::mpsc, select};
use libp2p::gossipsub::{self, IdentTopic, MessageAcceptance};
use libp2p::request_response::{Event, Message};
use libp2p::swarm::SwarmEvent;
use libp2p::{Multiaddr, PeerId, Swarm, identify, ping};
use secp256k1::SecretKey;
use ssz_rs::{U256, deserialize};

use containers::*;
use network::{Protocols, ProtocolsEvent, Requests};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const REQUESTS_IN_WINDOW: usize = 8;
const WINDOW: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, Debug, PartialEq)]
enum Request {
    Head,
    Commitments,
    TxList,
}

struct Node {
    swarm: Swarm<Protocols>,
    commitment_topic: IdentTopic,
    list_topic: IdentTopic,
    /// Holds blocks 1, 2 and so on.
    blocks: Vec<SignedCommitment>,
    /// Holds each list as SSZ, under its hash.
    lists: HashMap<Vec<u8>, Vec<u8>>,
    served: Vec<(Request, Instant)>,
}

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().collect();
    let (chain, streams) = match &arguments[1..] {
        [chain, streams] if streams == "V1" => (chain, Version::V1),
        [chain, streams] if streams == "V1Lazy" => (chain, Version::V1Lazy),
        _ => return Err("usage: rust-peer CHAIN_ID V1|V1Lazy".into()),
    };
    let (input, mut commands) = mpsc::unbounded();
    std::thread::spawn(move || std::io::stdin().lines().try_for_each(|line| input.unbounded_send(line)));

    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
        let mut node = Node::start(chain, streams)?;
        loop {
            select! {
                event = node.swarm.select_next_some() => node.on_event(event)?,
                line = commands.next() => match line {
                    Some(line) => node.on_command(&line?)?,
                    None => return Ok(()),
                },
            }
        }
    })
}

impl Node {
    fn start(chain: &str, streams: Version) -> Result<Node> {
        let commitment_topic = IdentTopic::new(format!("/taiko/{chain}/0/preconfirmationCommitments"));
        let list_topic = IdentTopic::new(format!("/taiko/{chain}/0/rawTxLists"));
        let mut swarm = network::swarm(chain, streams)?;
        swarm.behaviour_mut().gossip.subscribe(&commitment_topic)?;
        swarm.behaviour_mut().gossip.subscribe(&list_topic)?;
        swarm.listen_on("/ip4/127.0.0.1/tcp/0".parse()?)?;
        Ok(Node { swarm, commitment_topic, list_topic, blocks: vec![], lists: HashMap::new(), served: vec![] })
    }

    fn on_command(&mut self, line: &str) -> Result<()> {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["dial", address] => Ok(self.swarm.dial(address.parse::<Multiaddr>()?)?),
            ["sign", list_size] => self.sign_next_block(list_size.parse()?),
            ["publish"] => self.publish_last_block(),
            ["ask", "Head"] => self.ask(Request::Head, encode(&HeadRequest::default())),
            ["ask", "Commitments", start, count] => {
                let page = PageRequest { start: start.parse::<u64>()?.into(), max_count: count.parse()? };
                self.ask(Request::Commitments, encode(&page))
            }
            ["ask", "TxList", hash] => {
                let hash = vector(&hex::decode(hash.trim_start_matches("0x"))?);
                self.ask(Request::TxList, encode(&TxListRequest { hash }))
            }
            _ => Err(format!("unknown command: {line}").into()),
        }
    }

    /// `RustPeerIT` builds the same blocks. All fields differ, so two that change places give another hash.
    fn sign_next_block(&mut self, list_size: u64) -> Result<()> {
        let number = self.blocks.len() as u64 + 1;
        let bytes: Vec<u8> = (0..list_size).map(|i| ((i + number) % 251) as u8).collect();
        let list = TxList { hash: vector(&keccak(&bytes)), bytes: bytes.try_into().map_err(|_| "too long")? };
        let parent = self.blocks.last().map_or(vector(&[7; 32]), |last| last.commitment.preconf.hash());
        let preconf = Preconfirmation {
            eop: false,
            block_number: number.into(),
            timestamp: (1000 + number).into(),
            gas_limit: 30_000_000.into(),
            coinbase: vector(&[1; 20]),
            anchor_block_number: 500.into(),
            raw_tx_list_hash: list.hash.clone(),
            parent_preconfirmation_hash: parent,
            submission_window_end: 4_000_000_000.into(),
            prover_auth: vector(&[2; 20]),
            proposal_id: 600.into(),
        };
        let key = SecretKey::from_secret_bytes([0x2a; 32])?;
        self.blocks.push(Commitment { preconf, slasher: vector(&[3; 20]) }.sign(&key));
        self.lists.insert(list.hash.to_vec(), encode(&list));
        println!("signed {number}");
        Ok(())
    }

    fn publish_last_block(&mut self) -> Result<()> {
        let block = self.blocks.last().ok_or("no block")?;
        let list = self.lists[&block.commitment.preconf.raw_tx_list_hash[..]].clone();
        let gossip = &mut self.swarm.behaviour_mut().gossip;
        gossip.publish(self.list_topic.clone(), list)?;
        gossip.publish(self.commitment_topic.clone(), encode(block))?;
        Ok(())
    }

    fn ask(&mut self, request: Request, body: Vec<u8>) -> Result<()> {
        let peer = *self.swarm.connected_peers().next().ok_or("no peer")?;
        self.protocol(request).send_request(&peer, body);
        Ok(())
    }

    fn on_event(&mut self, event: SwarmEvent<ProtocolsEvent>) -> Result<()> {
        match event {
            SwarmEvent::NewListenAddr { address, .. } => {
                println!("listening {address}/p2p/{}", self.swarm.local_peer_id())
            }
            SwarmEvent::ConnectionClosed { cause, .. } => return Err(format!("disconnected: {cause:?}").into()),
            SwarmEvent::OutgoingConnectionError { error, .. } => return Err(error.into()),
            SwarmEvent::IncomingConnectionError { error, .. } => return Err(error.into()),
            SwarmEvent::Behaviour(event) => match event {
                ProtocolsEvent::Ping(ping::Event { result, .. }) => println!("pinged {}", result.is_ok()),
                ProtocolsEvent::Identify(identify::Event::Received { info, .. }) => {
                    println!("identified {} {}", info.public_key.to_peer_id(), info.protocol_version)
                }
                ProtocolsEvent::Gossip(gossipsub::Event::Subscribed { topic, .. }) => println!("subscribed {topic}"),
                ProtocolsEvent::Gossip(gossipsub::Event::Message { propagation_source, message_id, message }) => {
                    self.on_gossip(propagation_source, message_id, message)?
                }
                ProtocolsEvent::Head(event) => self.on_exchange(Request::Head, event)?,
                ProtocolsEvent::Commitments(event) => self.on_exchange(Request::Commitments, event)?,
                ProtocolsEvent::Txlist(event) => self.on_exchange(Request::TxList, event)?,
                _ => {}
            },
            _ => {}
        }
        Ok(())
    }

    fn on_gossip(&mut self, from: PeerId, id: gossipsub::MessageId, message: gossipsub::Message) -> Result<()> {
        if message.topic == self.list_topic.hash() {
            println!("gossip {}", describe_list(&deserialize(&message.data)?)?);
        } else {
            let block = deserialize(&message.data)?;
            println!("gossip {}", describe_block(&block)?);
            self.blocks.push(block);
        }
        self.swarm.behaviour_mut().gossip.report_message_validation_result(&id, &from, MessageAcceptance::Accept);
        Ok(())
    }

    fn on_exchange(&mut self, kind: Request, event: Event<Vec<u8>, Vec<u8>>) -> Result<()> {
        match event {
            Event::Message { message: Message::Request { request, channel, .. }, .. } => {
                if self.admit(kind) {
                    let response = self.respond(kind, &request)?;
                    self.protocol(kind).send_response(channel, response).map_err(|_| "the peer did not wait")?;
                    println!("served {kind:?}");
                } else {
                    println!("dropped {kind:?}");
                }
            }
            Event::Message { message: Message::Response { response, .. }, .. } => {
                println!("response {}", describe_response(kind, &response)?)
            }
            Event::OutboundFailure { error, .. } => println!("failed {kind:?} {error}"),
            Event::InboundFailure { .. } | Event::ResponseSent { .. } => {}
        }
        Ok(())
    }

    fn admit(&mut self, kind: Request) -> bool {
        self.served.retain(|(_, time)| time.elapsed() < WINDOW);
        let has_capacity = self.served.iter().filter(|(earlier, _)| *earlier == kind).count() < REQUESTS_IN_WINDOW;
        if has_capacity {
            self.served.push((kind, Instant::now()));
        }
        has_capacity
    }

    fn respond(&self, kind: Request, request: &[u8]) -> Result<Vec<u8>> {
        Ok(match kind {
            Request::Head => {
                deserialize::<HeadRequest>(request)?;
                let last = self.blocks.last().cloned().unwrap_or_default().commitment.preconf;
                encode(&Head { block_number: last.block_number, submission_window_end: last.submission_window_end })
            }
            Request::Commitments => {
                let PageRequest { start, max_count } = deserialize(request)?;
                let wanted = self.blocks.iter().filter(|block| block.commitment.preconf.block_number >= start);
                let page: Vec<_> = wanted.take(MAX_PAGE.min(max_count as usize)).cloned().collect();
                encode(&Page { commitments: page.try_into().map_err(|_| "too long")? })
            }
            Request::TxList => {
                let TxListRequest { hash } = deserialize(request)?;
                let found = self.lists.get(&hash[..]).cloned();
                found.unwrap_or_else(|| encode(&TxList { hash, ..Default::default() }))
            }
        })
    }

    fn protocol(&mut self, kind: Request) -> &mut Requests {
        let protocols = self.swarm.behaviour_mut();
        match kind {
            Request::Head => &mut protocols.head,
            Request::Commitments => &mut protocols.commitments,
            Request::TxList => &mut protocols.txlist,
        }
    }
}

fn describe_response(kind: Request, response: &[u8]) -> Result<String> {
    match kind {
        Request::Head => {
            let head: Head = deserialize(response)?;
            Ok(format!("head {} until {}", small(&head.block_number)?, small(&head.submission_window_end)?))
        }
        Request::Commitments => {
            let page: Page = deserialize(response)?;
            let blocks = page.commitments.iter().map(describe_block).collect::<Result<Vec<_>>>()?;
            Ok(format!("[{}]", blocks.join(", ")))
        }
        Request::TxList => describe_list(&deserialize(response)?),
    }
}

fn describe_block(block: &SignedCommitment) -> Result<String> {
    let preconf = &block.commitment.preconf;
    let (hash, signer) = (hex::encode(preconf.hash()), hex::encode(block.signer()?));
    Ok(format!("block {} 0x{hash} by 0x{signer}", small(&preconf.block_number)?))
}

/// An empty list means that the peer does not have it.
fn describe_list(list: &TxList) -> Result<String> {
    if !list.bytes.is_empty() && keccak(&list.bytes) != list.hash[..] {
        return Err("a list does not match its hash".into());
    }
    Ok(format!("list 0x{} of {} bytes", hex::encode(&list.hash), list.bytes.len()))
}

fn small(number: &U256) -> Result<u64> {
    let bytes = number.to_bytes_le();
    let (low, high) = bytes.split_at(8);
    if high.iter().any(|byte| *byte != 0) {
        return Err("a number has more than 64 bits".into());
    }
    Ok(u64::from_le_bytes(low.try_into()?))
}
