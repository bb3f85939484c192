//! libp2p with the settings of the network's Rust nodes. It leaves out DNS, because tests use loopback.

use std::io;
use std::time::Duration;

use libp2p::connection_limits::{self, ConnectionLimits};
use libp2p::core::upgrade::Version;
use libp2p::futures::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use libp2p::request_response::{self, ProtocolSupport};
use libp2p::swarm::NetworkBehaviour;
use libp2p::{StreamProtocol, Swarm, SwarmBuilder, gossipsub, identify, noise, ping, tcp, yamux};
use sha2::{Digest, Sha256};

use crate::containers::MAX_TXLIST;

pub type Requests = request_response::Behaviour<Frames>;

#[derive(NetworkBehaviour)]
pub struct Protocols {
    limits: connection_limits::Behaviour,
    ping: ping::Behaviour,
    identify: identify::Behaviour,
    pub gossip: gossipsub::Behaviour,
    pub head: Requests,
    pub commitments: Requests,
    pub txlist: Requests,
}

/// A connection that this peer dials always negotiates with `V1Lazy`. `streams` says how its streams do.
pub fn swarm(chain: &str, streams: Version) -> crate::Result<Swarm<Protocols>> {
    let requests = |name: &str, max_request, max_response| {
        let id = StreamProtocol::try_from_owned(format!("/taiko/{chain}/preconf/1/{name}")).expect("a leading slash");
        let config = request_response::Config::default()
            .with_request_timeout(Duration::from_secs(10))
            .with_max_concurrent_streams(100);
        Requests::with_codec(Frames { max_request, max_response }, [(id, ProtocolSupport::Full)], config)
    };
    Ok(SwarmBuilder::with_new_identity()
        .with_tokio()
        .with_tcp(tcp::Config::default(), noise::Config::new, yamux::Config::default)?
        .with_behaviour(|key| {
            let signed = gossipsub::MessageAuthenticity::Signed(key.clone());
            let limits = ConnectionLimits::default().with_max_established_per_peer(Some(4));
            Protocols {
                limits: connection_limits::Behaviour::new(limits),
                ping: ping::Behaviour::default(),
                identify: identify::Behaviour::new(identify::Config::new("preconf-p2p/0.1".into(), key.public())),
                gossip: gossipsub::Behaviour::new(signed, gossip_config()).expect("signed messages"),
                head: requests("get_head", 128, 64 << 10),
                commitments: requests("get_commitments_by_number", 512, 1 << 20),
                txlist: requests("get_raw_txlist", 256, MAX_TXLIST + 4096),
            }
        })?
        .with_swarm_config(|config| config.with_substream_upgrade_protocol_override(streams))
        .build())
}

fn gossip_config() -> gossipsub::Config {
    gossipsub::ConfigBuilder::default()
        .validation_mode(gossipsub::ValidationMode::Strict)
        .validate_messages()
        .mesh_n(8)
        .mesh_n_low(6)
        .mesh_n_high(12)
        .gossip_lazy(6)
        .heartbeat_interval(Duration::from_millis(500))
        .history_length(12)
        .history_gossip(3)
        .duplicate_cache_time(Duration::from_secs(120))
        .fanout_ttl(Duration::from_secs(60))
        .flood_publish(false)
        .support_floodsub()
        .max_transmit_size(10 << 20)
        // This is the network's rule for data that is not snappy. The test sends no other.
        .message_id_fn(|message| {
            gossipsub::MessageId::new(&Sha256::new().chain_update([0; 4]).chain_update(&message.data).finalize()[..20])
        })
        .build()
        .expect("settings that agree")
}

/// A request and its response are one frame each: a varint length and that many bytes.
#[derive(Clone)]
pub struct Frames {
    max_request: usize,
    max_response: usize,
}

impl request_response::Codec for Frames {
    type Protocol = StreamProtocol;
    type Request = Vec<u8>;
    type Response = Vec<u8>;

    async fn read_request<S>(&mut self, _: &StreamProtocol, stream: &mut S) -> io::Result<Vec<u8>>
    where
        S: AsyncRead + Unpin + Send,
    {
        read(stream, self.max_request).await
    }

    async fn read_response<S>(&mut self, _: &StreamProtocol, stream: &mut S) -> io::Result<Vec<u8>>
    where
        S: AsyncRead + Unpin + Send,
    {
        read(stream, self.max_response).await
    }

    async fn write_request<S>(&mut self, _: &StreamProtocol, stream: &mut S, body: Vec<u8>) -> io::Result<()>
    where
        S: AsyncWrite + Unpin + Send,
    {
        write(stream, &body).await
    }

    async fn write_response<S>(&mut self, _: &StreamProtocol, stream: &mut S, body: Vec<u8>) -> io::Result<()>
    where
        S: AsyncWrite + Unpin + Send,
    {
        write(stream, &body).await
    }
}

async fn read(stream: &mut (impl AsyncRead + Unpin), limit: usize) -> io::Result<Vec<u8>> {
    let length = unsigned_varint::aio::read_usize(&mut *stream).await.map_err(io::Error::other)?;
    if length > limit {
        return Err(io::Error::other(format!("a frame of {length} bytes")));
    }
    let mut body = vec![0; length];
    stream.read_exact(&mut body).await?;
    Ok(body)
}

async fn write(stream: &mut (impl AsyncWrite + Unpin), body: &[u8]) -> io::Result<()> {
    let mut buffer = unsigned_varint::encode::usize_buffer();
    stream.write_all(unsigned_varint::encode::usize(body.len(), &mut buffer)).await?;
    stream.write_all(body).await
}
